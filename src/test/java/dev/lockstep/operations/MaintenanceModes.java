package dev.lockstep.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.StepRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Maintenance of pushes and of pops. */
interface MaintenanceModes extends OperatedServer {

    private String status(String queue, String transactionId, Object payload) {
        return broker().push(queue, "p", transactionId, payload).json().at("/0/status").asText();
    }

    private void awaitStored() {
        eventually().untilAsserted(() -> {
            JsonNode mode = server().http().get("/api/v1/system/maintenance").json();
            assertEquals(0, mode.get("bufferedMessages").asLong());
            assertTrue(mode.get("bufferHealthy").asBoolean());
        });
    }

    @Test
    default void storesBufferedPushesInOrderWhenMaintenanceEnds() {
        String queue = Broker.unique("buffered");
        assertEquals("queued", status(queue, "t0", 0));
        assertTrue(maintain("", true).get("maintenanceMode").asBoolean());
        try {
            Response response = broker().push(List.of(Broker.item(queue, "p", "t1", 1), Broker.item(queue, "p", "t2", 2)));
            assertEquals(201, response.status());
            JsonNode element = response.json().get(0);
            assertEquals("buffered", element.get("status").asText());
            assertEquals("t1", element.get("transaction_id").asText());
            assertFalse(element.has("offset"));
            assertEquals("buffered", status(queue, "t0", "a duplicate"));
            assertEquals("buffered", status(queue, "t1", "another"));
            assertEquals(4, server().http().get("/api/v1/system/maintenance").json().get("bufferedMessages").asLong());
            assertEquals(List.of("0"), payloads(queue));
        } finally {
            maintain("", false);
        }
        awaitStored();
        assertEquals(List.of("0", "1", "2"), payloads(queue));
        assertEquals("queued", status(queue, "t3", 3));
    }

    @Test
    default void warnsOfAPriorityThatABufferedPushWillLose() {
        String jobs = Broker.unique("jobs");
        String ordered = Broker.unique("ordered");
        configure(jobs, Map.of("ordered", false));
        configure(ordered, Map.of());
        BiPredicate<String, String> isWarned = (queue, partition) -> broker()
            .push(List.of(Map.of("queue", queue, "partition", partition, "payload", 1, "priority", 9))).text().contains("has no effect");
        maintain("", true);
        try {
            assertEquals(List.of(false, true, true, true), List.of(isWarned.test(jobs, "Default"), isWarned.test(jobs, "p"),
                isWarned.test(ordered, "Default"), isWarned.test(Broker.unique("new"), "Default")));
        } finally {
            maintain("", false);
        }
        awaitStored();
    }

    @Test
    default void keepsTheReturnedIdOfABufferedMessage() {
        String queue = Broker.unique("kept");
        maintain("", true);
        String id;
        try {
            id = broker().push(queue, "p", null, 1).json().at("/0/message_id").asText();
        } finally {
            maintain("", false);
        }
        awaitStored();
        JsonNode message = broker().drain(queue).get(0);
        assertEquals(id, message.get("id").asText());
        assertEquals(id, message.get("transactionId").asText());
    }

    private void awaitFiveMore(String count, String queue) {
        long before = database().number(count, queue);
        eventually().until(() -> database().number(count, queue) >= before + 5);
    }

    @Test
    default void keepsTheOrderOfPushesWhileTheModeIsSwitched() throws Exception {
        String queue = Broker.unique("ordered");
        AtomicBoolean stop = new AtomicBoolean();
        List<CompletableFuture<Integer>> pushers = IntStream.range(0, 4).mapToObj(p -> CompletableFuture.supplyAsync(() -> {
            int n = 0;
            while (!stop.get()) {
                push(queue, "p" + p % 2, Map.of("pusher", p, "n", n++));
            }
            return n;
        })).toList();
        List<Integer> pushed = new ArrayList<>();
        try {
            for (int i = 0; i < 6; i++) {
                maintain("", true);
                awaitFiveMore("select count(*) from lockstep.buffered_message where queue_name = ?", queue);
                maintain("", false);
                awaitFiveMore("select coalesce(sum(p.next_offset), 0) from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?", queue);
            }
        } finally {
            stop.set(true);
            maintain("", false);
            for (CompletableFuture<Integer> pusher : pushers) {
                pushed.add(pusher.get(60, TimeUnit.SECONDS));
            }
        }
        awaitStored();
        List<JsonNode> messages = broker().drain(queue);
        for (int p = 0; p < pushed.size(); p++) {
            int pusher = p;
            List<Integer> order = messages.stream().map(message -> message.get("data"))
                .filter(data -> data.get("pusher").asInt() == pusher).map(data -> data.get("n").asInt()).toList();
            assertEquals(IntStream.range(0, pushed.get(p)).boxed().toList(), order);
        }
    }

    @Test
    default void storesALargeBufferInOrderBatchByBatch() {
        int buffered = 30_000;
        String queue = Broker.unique("large");
        push(queue, "p", 0);
        String rowsRead = "select sum(idx_tup_read) from pg_stat_user_indexes where relname = 'buffered_message'";
        long before = database().number(rowsRead);
        maintain("", true);
        database().execute("""
            insert into lockstep.buffered_message (tenant, queue_name, partition_name, message_id, transaction_id, payload)
            select q.tenant, q.name, 'p', gen_random_uuid(), 't' || i, i::text
            from lockstep.queue q, generate_series(1, ?) i where q.name = ? order by i::int""", buffered, queue);
        maintain("", false);
        int next = buffered;
        do {
            push(queue, "p", ++next);
            // asks for the partition, because counting the buffer would read it
        } while (storedMessages(partitionId(queue, "p")) <= next);
        assertEquals(next + 1, storedMessages(partitionId(queue, "p")));
        assertEquals(0, database().number("""
            select count(*) from lockstep.message where partition_id = ? and payload::bigint <> message_offset""", partitionId(queue, "p")));
        assertTrue(database().number(rowsRead) - before < 20L * buffered, "rows read: " + (database().number(rowsRead) - before));
    }

    @Test
    default void stepsGoOnInMaintenance() {
        String queue = Broker.unique("step");
        maintain("", true);
        try {
            assertTrue(broker().commit(new StepRequest().push(queue, "p", "t", 1)).json().get("success").asBoolean());
            assertEquals(List.of("1"), payloads(queue));
        } finally {
            maintain("", false);
        }
    }

    @Test
    default void aFailingQueueDelaysNoOtherBufferedMessages() {
        String bad = Broker.unique("bad");
        String good = Broker.unique("good");
        push(bad, "p", 0);
        database().execute("create or replace function refuse() returns trigger language plpgsql as $$ begin raise exception 'refused'; end $$");
        database().execute("create trigger refuse before insert on lockstep.message for each row when (new.partition_id = " + partitionId(bad, "p")
            + ") execute function refuse()");
        try {
            maintain("", true);
            push(bad, "p", 1);
            push(good, "p", 1, 2);
            maintain("", false);
            eventually().untilAsserted(() -> assertEquals(List.of("1", "2"), payloads(good)));
            JsonNode mode = server().http().get("/api/v1/system/maintenance").json();
            assertEquals(1, mode.get("bufferedMessages").asLong());
            assertFalse(mode.get("bufferHealthy").asBoolean());
            assertEquals("buffered", status(bad, "t2", 2));
        } finally {
            maintain("", false);
            database().execute("drop trigger refuse on lockstep.message");
        }
        awaitStored();
        assertEquals(List.of("0", "1", "2"), payloads(bad));
    }

    @Test
    default void deletesBufferedMessagesWithTheirQueue() {
        String queue = Broker.unique("gone");
        maintain("", true);
        try {
            push(queue, "p", 1);
            assertEquals(200, server().http().delete("/api/v1/resources/queues/" + queue).status());
            assertEquals(0, database().number("select count(*) from lockstep.buffered_message where queue_name = ?", queue));
        } finally {
            maintain("", false);
        }
    }

    @Test
    default void answersPopsEmptyInMaintenance() throws Exception {
        String queue = Broker.unique("popped");
        CompletableFuture<Response> waiting = broker().popAsync(queue, "wait=true&timeout=60000&consumerGroup=g");
        eventually().until(() -> database().number(
            "select count(*) from lockstep.consumer_group g join lockstep.queue q on q.id = g.queue_id where q.name = ?", queue) == 1);
        assertTrue(maintain("/pop", true).get("popMaintenanceMode").asBoolean());
        try {
            assertEquals(204, waiting.get(20, TimeUnit.SECONDS).status());
            push(queue, "p", 1);
            assertEquals(204, broker().pop(queue, "").status());
            assertEquals(204, server().http().get("/api/v1/pop/queue/" + queue + "/partition/p").status());
            assertEquals(204, server().http().get("/api/v1/pop?namespace=" + queue).status());
            assertEquals(204, broker().popAsync(queue, "wait=true&timeout=60000").get(20, TimeUnit.SECONDS).status());
            assertTrue(server().http().get("/api/v1/system/maintenance").json().get("popMaintenanceMode").asBoolean());
        } finally {
            maintain("/pop", false);
        }
        assertEquals(1, Broker.messages(broker().pop(queue, "")).size());
    }

    @Test
    default void followsASwitchInTheDatabaseWithinSeconds() {
        database().execute("update lockstep.system_switch set is_on = true where name = 'pop_maintenance'");
        try {
            eventually().until(() -> server().http().get("/api/v1/pop/queue/any?conflation=true&consumerGroup=g").json(),
                answer -> answer.path("paused").asBoolean() && answer.path("conflation").asBoolean());
        } finally {
            maintain("/pop", false);
        }
    }
}
