package dev.lockstep.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Administrative changes: concurrent ones, and those that cannot be undone. */
@ArquillianTest
@RunAsClient
class AdministrationIT {
    private static final int CALLERS = 16;

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void concurrentReplaysMoveADeadLetterOnce() {
        String queue = Broker.unique("raced");
        String letter = bury(queue);

        List<Response> responses = Race.of(CALLERS, caller -> broker.http().post("/api/v1/dlq/" + letter + "/replay", null));

        assertEquals(1, responses.stream().filter(response -> response.status() == 200).count());
        for (Response response : responses) {
            assertEquals(response.status() == 200 ? "moved" : "gone", response.json().get("result").asText(), response.toString());
        }
        assertEquals(2, database.number("select next_offset from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?", queue));
    }

    @Test
    void concurrentReplayAndRemovalHandleADeadLetterOnce() {
        for (int round = 0; round < 5; round++) {
            String queue = Broker.unique("either");
            String letter = bury(queue);

            List<Response> responses = Race.of(2, caller -> caller == 0 ? broker.http().post("/api/v1/dlq/" + letter + "/replay", null)
                : broker.http().delete("/api/v1/dlq?queue=" + queue));

            long moved = responses.get(0).status() == 200 ? 1 : 0;
            assertEquals(1 - moved, responses.get(1).json().get("deleted").asLong(), responses.toString());
            assertEquals(1 + moved,
                database.number("select next_offset from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?", queue));
        }
    }

    /** One of them finds that the other was first. */
    @Test
    void settlesAMessageOnceThatIsSkippedWhileItIsAcked() {
        String queue = Broker.unique("skipped");
        int skipped = 0;
        for (int round = 0; round < 20; round++) {
            broker.push(queue, "p", "m" + round, round);
            JsonNode message = Broker.messages(broker.pop(queue, "batch=1")).get(0);
            String skip = "/api/v1/resources/partitions/" + message.get("partitionId").asText() + "/skip";

            List<Response> responses = Race.of(2, caller -> caller == 0 ? broker.ack(message, "completed")
                : broker.http().post(skip, Map.of("transactionId", message.get("transactionId").asText())));

            boolean acked = responses.get(0).json().at("/0/success").asBoolean();
            assertEquals(acked ? 409 : 200, responses.get(1).status(), responses.toString());
            skipped += acked ? 0 : 1;
        }
        assertEquals(skipped, broker.http().get("/api/v1/dlq?queue=" + queue).json().get("total").asInt());
        assertEquals(204, broker.pop(queue, "batch=1").status());
    }

    @Test
    void refusesReplaysInMaintenance() {
        String queue = Broker.unique("paused");
        String letter = bury(queue);
        broker.http().post("/api/v1/system/maintenance", Map.of("enabled", true));
        try {
            Response response = broker.http().post("/api/v1/dlq/" + letter + "/replay", null);
            assertEquals(503, response.status());
            assertEquals("1", response.header("Retry-After"));
            assertEquals("{\"success\":false,\"error\":\"Maintenance mode is enabled; replay is paused\",\"code\":\"retry\"}",
                response.text());
        } finally {
            broker.http().post("/api/v1/system/maintenance", Map.of("enabled", false));
        }
        assertEquals("moved", broker.http().post("/api/v1/dlq/" + letter + "/replay", null).json().get("result").asText());
    }

    @Test
    void keepsAThousandPausesAtMost() {
        String queue = Broker.unique("limited");
        broker.push(queue, "p", "t", 1);
        database.execute("insert into lockstep.pause (queue_id, consumer_group) select q.id, 'g' || i from lockstep.queue q,"
            + " generate_series(1, 999 - (select count(*) from lockstep.pause)) i where q.name = ?", queue);
        try {
            assertEquals(201, broker.http().post("/api/v1/pauses", Map.of("queue", queue)).status());
            assertEquals(409, broker.http().post("/api/v1/pauses", Map.of("queue", queue, "partition", "p")).status());
            assertEquals(201, broker.http().post("/api/v1/pauses", Map.of("queue", queue, "reason", "replaced")).status());
        } finally {
            broker.http().delete("/api/v1/resources/queues/" + queue);
        }
        assertEquals(0, database.number("select count(*) from lockstep.pause z left join lockstep.queue q on q.id = z.queue_id where q.id is null"));
    }

    /** The test keeps the partition, so the purge has looked for cursors before the pop creates its own. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPurgeAlsoEndsWhatTheFirstPopOfAGroupOpensMeanwhile(boolean ordered) throws Exception {
        String queue = Broker.unique("purged");
        String pop = "consumerGroup=g&subscriptionMode=all&batch=";
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", ordered)));
        broker.pop(queue, pop + 1);
        broker.push(List.of(Map.of("queue", queue, "payload", 1, "priority", 9), Map.of("queue", queue, "payload", 2, "priority", 1)));

        CompletableFuture<Response> purge;
        try (Connection keeper = database.open(); Statement statement = keeper.createStatement()) {
            keeper.setAutoCommit(false);
            statement.execute("select lockstep.keep_partition(p.id) from lockstep.partition p join lockstep.queue q on q.id = p.queue_id"
                + " where q.name = '" + queue + "'");
            purge = CompletableFuture.supplyAsync(() -> broker.http().delete("/api/v1/resources/queues/" + queue + "/messages"),
                task -> new Thread(task).start());
            database.awaitWaiting(keeper, "");
            assertEquals(1, Broker.messages(broker.pop(queue + "/partition/Default", pop + 1)).size());
        }
        assertEquals(200, purge.get().status());

        broker.push(queue, "Default", "new", 3);
        assertEquals(List.of("3"), Broker.messages(broker.pop(queue + "/partition/Default", pop + 10)).stream()
            .map(message -> message.get("data").asText()).toList());
    }

    /** The id of the queue's only dead letter. */
    private String bury(String queue) {
        broker.push(queue, "Default", "t", 1);
        Response pop = broker.pop(queue, "consumerGroup=g&subscriptionMode=all");
        JsonNode message = Broker.messages(pop).get(0);
        broker.http().post("/api/v1/ack", Map.of("transactionId", "t", "partitionId", message.get("partitionId").asText(), "consumerGroup",
            "g", "leaseId", message.get("leaseId").asText(), "status", "dlq"));
        return broker.http().get("/api/v1/dlq?queue=" + queue).json().at("/messages/0/id").asText();
    }

    @Test
    void purgesOneTenantOnly() {
        UUID tenant = UUID.randomUUID();
        String queue = Broker.unique("purged");
        broker.push(queue, "Default", "t", 1);
        own(tenant, queue);

        JsonNode response = broker.http().delete("/api/v1/resources/tenant?tenant=" + tenant).json();

        assertEquals("{\"queues\":2,\"kvRows\":1,\"timers\":1,\"traces\":1}", response.get("deleted").toString());
        for (String table : new String[] {"queue", "kv", "timer", "trace", "trace_name", "recorded_step"}) {
            assertEquals(0, database.number("select count(*) from lockstep." + table + " where tenant = ?", tenant), table);
        }
        assertEquals(200, broker.http().get("/api/v1/resources/queues/" + queue).status());
    }

    @Test
    void purgesBufferedMessagesToo() {
        UUID tenant = UUID.randomUUID();
        database.execute("insert into lockstep.buffered_message (tenant, queue_name, partition_name, message_id, transaction_id, payload)"
            + " values (?, 'not-made-yet', 'p', gen_random_uuid(), 't', '1')", tenant);

        broker.http().delete("/api/v1/resources/tenant?tenant=" + tenant);

        assertEquals(0, database.number("select count(*) from lockstep.buffered_message where tenant = ?", tenant));
    }

    @Test
    void listsMessagesWithAtMostFourMebibytesOfPayloads() {
        String queue = Broker.unique("long");
        String payload = "x".repeat(3 * 512 * 1024);
        for (int i = 0; i < 4; i++) {
            broker.push(queue, "p", "m" + i, payload);
        }
        JsonNode messages = broker.http().get("/api/v1/messages?queue=" + queue).json().get("messages");
        assertEquals(4, messages.size());
        for (int i = 0; i < 4; i++) {
            assertEquals("m" + (3 - i), messages.get(i).get("transactionId").textValue());
            assertEquals(i < 3, messages.get(i).get("payloadAvailable").booleanValue());
            assertEquals(i < 3 ? payload.length() : 0, messages.get(i).get("data").asText("").length());
        }
    }

    @Test
    void endsAPageOfDeadLettersAfterFourMebibytes() {
        String queue = Broker.unique("long");
        String payload = "x".repeat(3 * 512 * 1024);
        for (int i = 0; i < 4; i++) {
            broker.push(queue, "p" + i, "m" + i, payload);
            JsonNode message = Broker.messages(broker.pop(queue, "subscriptionMode=all")).get(0);
            broker.ack(message, "dlq");
        }
        JsonNode page = broker.http().get("/api/v1/dlq?queue=" + queue).json();
        assertEquals(4, page.get("total").intValue());
        assertEquals(3, page.get("messages").size());
        JsonNode next = broker.http().get("/api/v1/dlq?offset=3&queue=" + queue).json().get("messages");
        assertEquals(1, next.size());
        assertEquals("m0", next.get(0).get("transactionId").textValue());
    }

    private void own(UUID tenant, String queue) {
        add("queue (tenant, name, namespace, task) values (?, ?, '', ''), (?, 'other', '', '')", tenant, queue, tenant);
        add("partition (queue_id, name, next_offset) select id, 'Default', 1 from lockstep.queue where tenant = ?", tenant);
        add("""
            message (partition_id, message_offset, message_id, transaction_id, created_at, payload)
            select p.id, 0, gen_random_uuid(), 't', clock_timestamp(), '1'
            from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.tenant = ?""", tenant);
        add("cursor (partition_id, consumer_group, committed) select p.id, 'g', 0 from lockstep.partition p join lockstep.queue q on q.id = p.queue_id "
            + "where q.tenant = ?", tenant);
        add("kv (tenant, namespace, key, value, version, created_at, updated_at) values (?, 'n', 'k', '1', 1, now(), now())", tenant);
        add("""
            timer (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id, message_id, payload, created_at, updated_at)
            values (?, 'later', 'k', 'Default', now() + interval '1 hour', now() + interval '1 hour', 't', gen_random_uuid(), '1', now(), now())
            """, tenant);
        add("trace (id, tenant, transaction_id, event_type, names, data, created_at) values (gen_random_uuid(), ?, 't', 'e', '{n}', '1', now())",
            tenant);
        add("recorded_step (tenant, parts, links) values (?, '[]', '{}')", tenant);
        add("trace_name (tenant, name, created_at, trace_id, message_hash) select tenant, 'n', created_at, id, 1 from lockstep.trace where tenant = ?",
            tenant);
    }

    private void add(String rows, Object... values) {
        assertTrue(database.number("with added as (insert into lockstep." + rows + " returning 1) select count(*) from added", values) > 0, rows);
    }
}
