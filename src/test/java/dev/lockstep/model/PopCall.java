package dev.lockstep.model;

import static dev.lockstep.model.ServedQueue.ok;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/** Sends a pop until it is answered, and tells the model of the claims that have reached nobody. */
final class PopCall {
    private final History history;
    private final String group;
    private final List<String> partitions;
    private final int autoAcked;
    private Runnable meanwhile = () -> { };
    private boolean hasOvertaken;

    /** @param autoAcked the most messages that the pop acks itself */
    PopCall(History history, String group, List<String> partitions, int autoAcked) {
        this.history = history;
        this.group = group;
        this.partitions = partitions;
        this.autoAcked = autoAcked;
    }

    PopCall during(Runnable code) {
        meanwhile = code;
        return this;
    }

    /** @param path the part of the path after the queue's name */
    JsonNode get(String path, Map<String, Object> query) {
        return send("GET", "pop/queue/" + history.queue.name + path + ServedQueue.query(query), null);
    }

    JsonNode post(String path, Object body) {
        return send("POST", path, body);
    }

    /** Whether the pop went on waiting after a faulty claim, whose messages may not have been released before its next claim. */
    boolean hasOvertaken() {
        return hasOvertaken;
    }

    private JsonNode send(String method, String path, Object body) {
        while (true) {
            Wire.Pop pop = history.queue.wire.pop(method, path, body, meanwhile);
            meanwhile = () -> { };
            pop.mishap().ifPresent(mishap -> tell(pop.response().isEmpty() && mishap.fate().commits() ? autoAcked : 0));
            if (pop.response().isPresent()) {
                hasOvertaken = pop.mishap().filter(mishap -> !mishap.fate().isAnswered()).isPresent();
                return ok(pop.response().get());
            }
            history.log("%s: pop %s again%s", group, partitions, autoAcked > 0 ? ", with autoAck" : "");
        }
    }

    private void tell(int mayBeLost) {
        history.tell(model -> {
            int left = mayBeLost;
            for (Reader reader : model.readers(group).filter(one -> partitions.contains(one.name)).toList()) {
                reader.pops.claimInVain();
                left -= reader.pops.lose(left);
            }
        });
    }
}
