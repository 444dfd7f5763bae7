package dev.lockstep.operations;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Tier;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Emptying a queue, and reading and deleting its archive. */
interface PurgesAndArchive extends OperatedServer {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void purgesAllMessagesAndKeepsTheRest(boolean ordered) {
        String queue = Broker.unique("purged");
        String route = "/api/v1/resources/queues/" + queue + "/messages";
        String pop = "consumerGroup=g&subscriptionMode=all&batch=1";
        assertEquals(404, server().http().delete(route).status());
        configure(queue, Map.of("ordered", ordered));
        broker().push(IntStream.range(0, 1200).mapToObj(i -> Broker.item(queue, "Default", "m" + i, i)).toList());
        broker().push(List.of(Map.of("queue", queue, "payload", 0, "delayMs", 600_000)));
        broker().ack(Broker.messages(broker().pop(queue, pop)).get(0), "dlq");
        JsonNode leased = Broker.messages(broker().pop(queue, pop)).get(0);

        assertEquals(400, server().http().delete(route + "?partition=other").status());
        assertEquals(1201, server().http().delete(route).json().path("purged").asInt());
        assertEquals(204, broker().pop(queue, pop).status());
        assertFalse(broker().ack(leased, "failed").json().at("/0/success").asBoolean());
        push(queue, "Default", "new");
        assertEquals(1200, Broker.messages(broker().pop(queue, pop)).get(0).get("offset").asInt());
        assertEquals(List.of("\"new\""), payloads(queue));
        assertEquals(1, server().http().get("/api/v1/dlq?queue=" + queue).json().get("total").asInt());
        if (ordered) {
            eventually().until(() -> storedMessages(partitionId(queue, "Default")) == 1);
        }
        assertEquals("duplicate", broker().push(queue, "Default", "m5", 5).json().at("/0/status").asText());
    }

    /** In each round, the groups create their cursors while the purge takes its locks. */
    @Test
    default void purgesWhileGroupsBeginOnNewPartitions() {
        String queue = Broker.unique("purged");
        configure(queue, Map.of("ordered", false, "maxLeased", 5));
        AtomicBoolean isOver = new AtomicBoolean();
        Semaphore acks = new Semaphore(0);
        List<CompletableFuture<Void>> consumers = IntStream.range(0, 6).mapToObj(n -> CompletableFuture.runAsync(() -> {
            while (!isOver.get()) {
                Broker.messages(broker().pop(queue, "subscriptionMode=all&wait=true&timeout=300&batch=1&consumerGroup=g" + n % 3))
                    .forEach(message -> acks.release(broker().ack(message, "completed").status() == 200 ? 1 : 0));
            }
        }, task -> new Thread(task).start())).toList();
        try {
            for (int round = 0; round < (Tier.repeats() ? 100 : 15); round++) {
                String prefix = round + "-";
                acks.drainPermits();
                broker().push(IntStream.range(0, 40).mapToObj(i -> Broker.item(queue, prefix + i % 20, null, i)).toList());
                assertTrue(assertDoesNotThrow(() -> acks.tryAcquire(6, LIMIT.toSeconds(), TimeUnit.SECONDS)));
                Http.Response purge = server().http().delete("/api/v1/resources/queues/" + queue + "/messages");
                assertEquals(200, purge.status(), purge::text);
            }
        } finally {
            isOver.set(true);
        }
        consumers.forEach(CompletableFuture::join);
        assertEquals(List.of(), payloads(queue));
    }

    @Test
    default void deletesTheArchiveOfATenantWithIt() {
        UUID tenant = UUID.randomUUID();
        String queue = Broker.unique("archived");
        push(queue, "p", 1);
        database().execute("select lockstep.archive_message(?, 0, 'g' || n) from generate_series(0, 1200) n", partitionId(queue, "p"));
        database().execute("update lockstep.message_archive set tenant = ? where queue_name = ? and consumer_group <> 'g0'", tenant, queue);
        assertEquals(1200, database().number("select count(*) from lockstep.message_archive where tenant = ?", tenant));

        assertEquals(200, server().http().delete("/api/v1/resources/tenant?tenant=" + tenant).status());

        assertEquals(List.of("g0"), database().texts("select consumer_group from lockstep.message_archive where queue_name = ?", queue));
    }

    @Test
    default void readsTheArchivePageByPageAndDeletesIt() {
        Http http = server().http();
        String queue = Broker.unique("archived");
        String route = "/api/v1/archive?queue=" + queue;
        configure(queue, Map.of("encryptionEnabled", true));
        Stream.of("a", "b", "c", "d").forEach(name -> broker().push(queue, "p", name, name));
        database().execute("select lockstep.archive_message(?, n, 'g') from generate_series(0, 3) n", partitionId(queue, "p"));

        JsonNode first = http.get(route + "&limit=2").json();
        JsonNode last = http.get(route + "&limit=2&after=" + first.path("next").asText()).json();
        assertEquals("[d, c] [b, a] null",
            first.findValuesAsText("payload") + " " + last.findValuesAsText("payload") + " " + last.get("next"));
        assertEquals(400, http.get(route + "&after=x").status());
        assertEquals(400, http.delete("/api/v1/archive").status());
        assertEquals(400, http.delete(route + "&to=").status());
        assertEquals(2, http.delete(route + "&to=" + first.at("/messages/1/archivedAt").asText()).json().get("deleted").asInt());
        assertEquals(List.of("c"), http.get(route + "&transactionId=c").json().findValuesAsText("payload"));
    }
}
