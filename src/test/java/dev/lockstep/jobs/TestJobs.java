package dev.lockstep.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.TestDatabase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A new queue whose jobs have their names as payloads. */
public record TestJobs(Broker broker, String queue) {
    static final String PARTITION = "(select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)";

    public static TestJobs create(Broker broker, boolean ordered) {
        return new TestJobs(broker, Broker.unique("jobs")).configure("ordered", ordered);
    }

    public TestJobs configure(String option, Object value) {
        ok(broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of(option, value))));
        return this;
    }

    public TestJobs push(String... names) {
        return push(Map.of(), names);
    }

    public TestJobs push(Map<String, Object> fields, String... names) {
        Response pushed = broker.push(Stream.of(names).<Map<String, Object>>map(name -> {
            Map<String, Object> item = new HashMap<>(Map.of("queue", queue, "transactionId", name, "payload", name));
            item.putAll(fields);
            return item;
        }).toList());
        assertEquals(List.of("queued"), pushed.json().findValuesAsText("status").stream().distinct().toList(), pushed::text);
        return this;
    }

    public String path(String name) {
        return "/api/v1/resources/queues/" + queue + "/jobs/" + name;
    }

    public JsonNode status(String name) {
        return ok(broker.http().get(path(name)));
    }

    public String state(String name) {
        return status(name).get("state").asText();
    }

    public String cancel(String name) {
        return cancelAsync(name).join();
    }

    public String abort(String name) {
        return cancel(name + "?abort=true");
    }

    /** One page of a cancellation by a filter. */
    public Response cancelPage(Map<String, Object> body) {
        return broker.http().post("/api/v1/resources/queues/" + queue + "/cancel-jobs", body);
    }

    /** Walks to the end, and returns the sums of cancelled, running, finished and unreadable. */
    public List<Integer> cancelAll(String where, Map<String, Object> fields) {
        Map<String, Object> body = new HashMap<>(fields);
        body.put("where", where);
        List<JsonNode> pages = new ArrayList<>();
        do {
            pages.add(ok(cancelPage(body)));
            body.put("after", pages.get(pages.size() - 1).path("next").textValue());
        } while (body.get("after") != null);
        return Stream.of("cancelled", "running", "finished", "unreadable")
            .map(count -> pages.stream().mapToInt(page -> page.get(count).asInt()).sum()).toList();
    }

    CompletableFuture<String> cancelAsync(String name) {
        return broker.http().sendAsync("DELETE", path(name), null).thenApply(response -> ok(response).get("outcome").asText());
    }

    /** A group that is new starts with the first message. */
    public List<JsonNode> pop(String group, String query) {
        return Broker.messages(broker.pop(queue, "subscriptionMode=all&consumerGroup=" + group + "&" + query));
    }

    /** Waits for the next message of the group {@code g}. */
    public JsonNode pop() {
        return pop("g", "batch=1&wait=true&timeout=30000").get(0);
    }

    public void expireLeases(TestDatabase database) {
        database.execute("update lockstep.cursor set lease_until = '2000-01-01' where lease_id is not null and partition_id = " + PARTITION,
            queue);
        database.execute("update lockstep.cursor set next_due = '2000-01-01' where partition_id = " + PARTITION, queue);
        database.execute("update lockstep.open_message set due_at = now() where partition_id = " + PARTITION, queue);
    }

    /** Returns whether the ack was accepted. */
    boolean ack(JsonNode message, String status, Map<String, Object> fields) {
        Map<String, Object> ack = new HashMap<>(fields);
        Stream.of("transactionId", "partitionId", "leaseId", "consumerGroup").forEach(field -> ack.put(field, message.get(field)));
        ack.put("status", status);
        return ok(broker.http().post("/api/v1/ack", ack)).at("/0/success").asBoolean();
    }

    /** The payloads of all that the group still gets. */
    public List<String> rest(String group, String query) {
        List<String> all = new ArrayList<>();
        for (int size = -1; size < all.size();) {
            size = all.size();
            all.addAll(names(pop(group, "autoAck=true&" + query)));
        }
        return all;
    }

    static List<String> names(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("data").asText()).toList();
    }

    static JsonNode ok(Response response) {
        assertEquals(200, response.status(), response::text);
        return response.json();
    }
}
