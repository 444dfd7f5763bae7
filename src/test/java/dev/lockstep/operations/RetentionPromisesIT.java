package dev.lockstep.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StepRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention ends no dedup window, and waits for consumers without a group. */
class RetentionPromisesIT implements OperatedServer {
    private static final Map<String, Object> COMPLETED = Map.of("retentionEnabled", true, "completedRetentionSeconds", 60);

    private final ServerProcess server = ServerProcess.shared();

    @Override
    public ServerProcess server() {
        return server;
    }

    private JsonNode pay(String queue) {
        return broker().push(queue, "p", "pay-1", 1).json().get(0);
    }

    /** Pushes a payment, and waits until retention has removed it at the age of ten minutes. */
    private JsonNode payAndRemove(String queue, long windowSeconds) {
        configure(queue, Map.of("maxWaitTimeSeconds", 60, "dedupWindowSeconds", windowSeconds));
        JsonNode first = pay(queue);
        age(queue, "10 minutes");
        awaitEmpty(queue, "p");
        return first;
    }

    private void awaitEmpty(String queue, String partition) {
        long id = partitionId(queue, partition);
        eventually().until(() -> storedMessages(id) == 0);
    }

    private long keptIds(long partition) {
        return database().number("select count(*) from lockstep.removed_message where partition_id = ?", partition);
    }

    @Test
    void aRemovedMessageIsADuplicateUntilItsWindowEnds() {
        String queue = Broker.unique("paid");
        JsonNode first = payAndRemove(queue, 700);
        JsonNode again = pay(queue);
        assertEquals("duplicate", again.get("status").textValue());
        assertEquals(first.get("message_id").textValue(), again.get("message_id").textValue());
        assertEquals("duplicate", broker().commit(new StepRequest().push(queue, "p", "pay-1", 1)).json().get("reason").textValue());
        assertEquals(List.of(), payloads(queue));
        configure(queue, Map.of("dedupWindowSeconds", 600));
        assertEquals("queued", pay(queue).get("status").textValue());
    }

    @Test
    void idsOfRemovedMessagesEndWithTheirWindowOrTheirQueue() {
        String ended = Broker.unique("ended");
        String prolonged = Broker.unique("prolonged");
        String deleted = Broker.unique("deleted");
        List.of(ended, prolonged, deleted).forEach(queue -> payAndRemove(queue, 3600));
        long ofEnded = partitionId(ended, "p");
        long ofDeleted = partitionId(deleted, "p");
        assertEquals(2, keptIds(ofEnded) + keptIds(ofDeleted));
        configure(prolonged, Map.of("dedupWindowSeconds", 86_400));
        server().http().delete("/api/v1/resources/queues/" + deleted);
        database().execute("""
            update lockstep.removed_message set created_at = created_at - interval '1 hour', due_at = due_at - interval '1 hour'
            where partition_id in (?, ?)""", ofEnded, partitionId(prolonged, "p"));
        eventually().until(() -> keptIds(ofEnded) + keptIds(ofDeleted) == 0);
        assertEquals("duplicate", pay(prolonged).get("status").textValue());
    }

    @Test
    void anUnusedPartitionStaysUntilItsWindowEnds() {
        String kept = Broker.unique("kept");
        String dropped = Broker.unique("dropped");
        payAndRemove(kept, 32 * 86_400);
        payAndRemove(dropped, 30 * 86_400);
        long gone = partitionId(dropped, "p");
        database().execute("""
            update lockstep.partition set last_created_at = now() - interval '31 days', created_at = now() - interval '31 days'
            where id in (?, ?)""", partitionId(kept, "p"), gone);
        eventually().until(() -> database().number("select count(*) from lockstep.partition where id = ?", gone) == 0);
        assertEquals("duplicate", pay(kept).get("status").textValue());
    }

    /** Pushes a message that a group completes, and waits until retention has looked at it. */
    private void completeByAGroup(String queue) {
        push(queue, "b", 2);
        assertEquals(List.of("2"), payloads(queue));
        age(queue, "1 hour");
        long partition = partitionId(queue, "b");
        eventually().until(() ->
            database().number("select count(*) from lockstep.retention_due where partition_id = ? and due_at < now()", partition) == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/queue/%s", "/queue/%s/partition/a", "?namespace=%s"})
    void consumersWithoutAGroupCountFromTheirFirstPop(String route) {
        String queue = Broker.unique("groupless");
        configure(queue, COMPLETED);
        database().execute("update lockstep.queue set namespace = name where name = ?", queue);
        assertEquals(List.of(), Broker.messages(server().http().get("/api/v1/pop" + route.formatted(queue))));
        completeByAGroup(queue);
        assertEquals(1, Broker.messages(broker().pop(queue, "autoAck=true")).size());
        look(queue);
        awaitEmpty(queue, "b");
    }

    @Test
    void consumersWithoutAGroupCountUntilTheyAreDeleted() {
        String queue = Broker.unique("left");
        configure(queue, COMPLETED);
        broker().pop(queue, "");
        completeByAGroup(queue);
        assertEquals(1, storedMessages(partitionId(queue, "b")));
        assertEquals(200, server().http().delete("/api/v1/consumer-groups/__QUEUE_MODE__/queues/" + queue).status());
        look(queue);
        awaitEmpty(queue, "b");

        broker().pop(queue, "");
        assertEquals(1, database().number(
            "select count(*) from lockstep.groupless_queue g join lockstep.queue q on q.id = g.queue_id where q.name = ?", queue));
    }
}
