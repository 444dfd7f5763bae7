package dev.lockstep.testkit;

import static dev.lockstep.testkit.TestedLockstep.LIST_PAGE;
import static dev.lockstep.testkit.TestedLockstep.encoded;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Ends the waits of a queue's messages through the HTTP API. */
@NullMarked
record Delays(TestedLockstep server, String queue) {
    private static final String DELAY = "delayedProcessing";
    private static final String WINDOW = "windowBuffer";
    private static final List<String> UNSETTLED = List.of("waiting", "running", "retrying");

    /** What a group does with a message. */
    private record Standing(JsonNode row) {
        String group() {
            return row.path("consumerGroup").asText();
        }

        String partitionId() {
            return row.path("partitionId").asText();
        }

        long offset() {
            return row.path("offset").asLong();
        }

        boolean is(String state) {
            return row.path("state").asText().equals(state);
        }

        /** Whether a back-off or the queue's delay holds it back. */
        boolean isHeld() {
            return row.hasNonNull("nextAttemptAt");
        }

        boolean isInOrder() {
            return row.path("inOrder").asBoolean();
        }
    }

    /** Returns how many messages were waiting. All are listed before any is released, so that a new failure keeps its back-off. */
    int end() {
        JsonNode options = server.get(path() + "?limit=1").path("options");
        long delay = options.path(DELAY).asLong();
        long window = options.path(WINDOW).asLong();
        boolean hasOwnDelay = delay > 0 || window > 0;
        List<Standing> held = standings(hasOwnDelay ? List.of("waiting", "retrying") : List.of("retrying")).filter(Standing::isHeld)
            .toList();
        List<String> delayed = all(path() + "/delayed?").stream().map(message -> message.path("id").asText()).toList();

        held.stream().filter(message -> message.is("retrying")).forEach(this::endBackOff);
        append(delayed);
        int waiting = delayed.size()
            + (int) held.stream().map(message -> List.of(message.partitionId(), message.offset())).distinct().count();
        if (hasOwnDelay && waiting > 0) {
            passOwnDelay(delay, window);
        }
        return waiting;
    }

    /** A conflict means that the cursor is busy, or that the back-off has ended by itself. */
    private void endBackOff(Standing message) {
        String path = "/api/v1/resources/partitions/" + message.partitionId() + "/retry";
        Map<String, Object> body = Map.of("consumerGroup", message.group(), "offset", message.offset());
        server.await("a back-off of the group " + message.group() + " on " + queue + " to end").until(() ->
            server.sendUnless(HttpURLConnection.HTTP_CONFLICT, "POST", path, body).isPresent()
                || reread(message).filter(now -> now.row().path("nextAttemptAt").equals(message.row().path("nextAttemptAt"))).isEmpty());
    }

    private void append(List<String> delayed) {
        delayed.forEach(id -> server.send("POST", path() + "/delayed/" + id + "/run", null));
        delayed.forEach(id -> server.await("a delayed message to reach " + queue)
            .until(() -> server.get(path() + "/delayed?id=" + id).path("messages").isEmpty()));
    }

    /**
     * The server derives this delay from the options at each pop, so they stay lowered until the messages are processed. The second that
     * remains holds back what the consumers push to the queue meanwhile.
     */
    private void passOwnDelay(long delay, long window) {
        boolean wasUnread = isUnread();
        List<Standing> present = unsettled();
        long lowered = Math.min(delay, 1);
        try {
            configure(lowered, 0);
            if (wasUnread) {
                server.await("a running consumer of " + queue).until(() -> !isUnread());
                present = unsettled();
            }
            Set<List<String>> blocked = new HashSet<>();
            for (Standing message : present) {
                List<String> cursor = List.of(message.partitionId(), message.group());
                if (!blocked.contains(cursor) && awaitAttempt(message, lowered).filter(Standing::isInOrder).isPresent()) {
                    blocked.add(cursor);
                }
            }
        } finally {
            configure(delay, window);
        }
    }

    private boolean isUnread() {
        return server.get(path() + "/states").path("unread").asBoolean();
    }

    /** A running message counts only if its failure would block others. */
    private List<Standing> unsettled() {
        return standings(UNSETTLED).filter(message -> !message.is("running") || message.isInOrder())
            .sorted(Comparator.comparingLong(Standing::offset)).toList();
    }

    /** Waits until the message is settled, which gives an empty result, or is in a back-off. */
    private Optional<Standing> awaitAttempt(Standing message, long lowered) {
        return server.await("a running consumer of the group " + message.group() + " to process the messages of " + queue)
            .until(() -> {
                keepLowered(lowered);
                return reread(message);
            }, now -> now.map(unsettled -> unsettled.is("retrying") && unsettled.isHeld()).orElse(true));
    }

    /** After a reset the queue is a new one, so its consumer declares it again, with its delay. */
    private void keepLowered(long delay) {
        JsonNode options = server.get(path() + "?limit=1").path("options");
        if (options.path(DELAY).asLong() != delay || options.path(WINDOW).asLong() != 0) {
            configure(delay, 0);
        }
    }

    /** Empty if the group is done with the message. */
    private Optional<Standing> reread(Standing message) {
        JsonNode detail = server.get("/api/v1/messages/" + message.partitionId() + "/"
            + encoded(message.row().path("transactionId").asText()) + "?offset=" + message.offset());
        for (JsonNode row : detail.path("standings")) {
            Standing now = new Standing(row);
            if (now.group().equals(message.group())) {
                return UNSETTLED.stream().anyMatch(now::is) ? Optional.of(now) : Optional.empty();
            }
        }
        // consumers without a group are listed only after their first pop of the partition
        return detail.has("standings") ? Optional.of(message) : Optional.empty();
    }

    private void configure(long delay, long window) {
        server.send("POST", "/api/v1/configure", Map.of("queue", queue, "options", Map.of(DELAY, delay, WINDOW, window)));
    }

    private Stream<Standing> standings(List<String> states) {
        List<JsonNode> rows = new ArrayList<>();
        for (JsonNode group : server.get(path() + "/states").path("groups")) {
            for (String state : states) {
                rows.addAll(all(path() + "/unsettled?group=" + encoded(group.path("consumerGroup").asText()) + "&state=" + state + "&"));
            }
        }
        return rows.stream().map(Standing::new);
    }

    private List<JsonNode> all(String list) {
        return server.pages(list + "limit=" + LIST_PAGE, "messages", "next");
    }

    private String path() {
        return "/api/v1/resources/queues/" + encoded(queue);
    }
}
