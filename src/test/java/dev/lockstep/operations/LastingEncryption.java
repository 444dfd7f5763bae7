package dev.lockstep.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.StepRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Encryption outlives its queue, and does not begin beside a schedule with a payload. */
interface LastingEncryption extends OperatedServer {
    String QUEUES = "/api/v1/resources/queues/";
    String DEFAULT_TENANT = "'00000000-0000-0000-0000-000000000001'";

    private String sealed() {
        String queue = Broker.unique("lasting");
        configure(queue, Map.of("encryptionEnabled", true));
        return queue;
    }

    private String deleted() {
        return delete(sealed(), "");
    }

    private String delete(String queue, String query) {
        Response response = server().http().delete(QUEUES + queue + query);
        assertEquals("200 false", response.status() + " " + response.json().has("warnings"), response.text());
        return queue;
    }

    /** Pushes a message, and tells how it is stored. */
    private boolean encryptsPushes(String queue) {
        push(queue, "probe", "secret");
        return !database().text("select payload from lockstep.message where partition_id = ? order by message_offset desc limit 1",
            partitionId(queue, "probe")).contains("secret");
    }

    private Response plan(String schedule, String queue, String payload) {
        return server().http().put("/api/v1/schedules/" + schedule,
            Map.of("cron", "0 0 29 2 *", "queue", queue, "payload", new RawValue(payload)));
    }

    private Response turnOn(String queue) {
        return server().http().post("/api/v1/configure", Map.of("queue", queue, "encryptionEnabled", true, "retryLimit", 8));
    }

    private Response setTimer(String queue, long delayMillis) {
        return server().http().post("/api/v1/timers",
            List.of(Map.of("op", "schedule", "queue", queue, "timerKey", "k", "delayMs", delayMillis, "txn", "t", "payload", "MQ==")));
    }

    @Test
    default void aDeletedQueueIsEncryptedAgainHoweverItIsCreated() {
        Map<String, Consumer<String>> ways = Map.of(
            "push", queue -> push(queue, "p", 1),
            "step", queue -> broker().commit(new StepRequest().push(queue, "p", "t", 1)),
            "delayed push", queue -> broker().push(List.of(Map.of("queue", queue, "payload", 1, "delayMs", 3_600_000))),
            "pop", queue -> broker().pop(queue, ""),
            "pop of JMS", queue -> broker().pop(queue, "jms=true"),
            "open", queue -> server().http().post("/api/v1/pull/open", Map.of("queue", queue, "options", List.of("ordered=false"))),
            "configure", queue -> configure(queue, Map.of("retryLimit", 1)),
            "Queen's configure", queue -> assertTrue(configure(queue, Map.of("encryptionEnabled", false)).has("warnings")),
            "replace", queue -> server().http().post("/api/v1/configure?createOnly=true", Map.of("queue", queue, "mode", "replace")),
            "timer", queue -> setTimer(queue, 0));
        ways.forEach((way, create) -> {
            String queue = deleted();
            create.accept(queue);
            eventually().alias(way).until(() -> server().http().get(QUEUES + queue).status() == 200);

            assertTrue(server().http().get(QUEUES + queue).json().at("/options/encryptionEnabled").asBoolean(), way);
            assertTrue(encryptsPushes(queue), way);
            assertTrue(encryptsPushes(delete(queue, "?decrypt=false")), way + ", deleted again");
        });
    }

    @Test
    default void theEncryptionOfADeletedQueueEndsOnRequest() {
        assertFalse(encryptsPushes(delete(sealed(), "?decrypt=true")));
        assertFalse(encryptsPushes(delete(deleted(), "?decrypt=true")));
        for (Map<String, Object> options : List.of(Map.<String, Object>of(), Map.<String, Object>of("encryptionEnabled", false))) {
            String queue = deleted();
            server().http().post("/api/v1/configure?decrypt=true", Map.of("queue", queue, "options", options));
            assertFalse(encryptsPushes(queue), options::toString);
            assertFalse(encryptsPushes(delete(queue, "")), options::toString);
        }

        String again = deleted();
        assertEquals(400, server().http().delete(QUEUES + again + "?decrypt=maybe").status());
        assertTrue(encryptsPushes(again));
        endEncryption(again);
        assertFalse(encryptsPushes(delete(again, "")));
    }

    @Test
    default void timersAndBufferedPushesAreEncryptedWhileTheQueueIsMissing() {
        String queue = deleted();
        String plain = delete(sealed(), "?decrypt=true");
        maintain("", true);
        try {
            for (String one : List.of(queue, plain)) {
                assertEquals(200, setTimer(one, 3_600_000).status());
                push(one, "p", 1);
                assertEquals(404, server().http().get(QUEUES + one).status());
                for (String table : List.of("timer", "buffered_message")) {
                    assertEquals(List.of(String.valueOf(one.equals(queue))),
                        database().texts("select encrypted::text from lockstep." + table + " where queue_name = ?", one), table);
                }
            }
            assertEquals(400, plan(queue, queue, "1").status());
        } finally {
            maintain("", false);
            database().execute("delete from lockstep.timer where queue_name in (?, ?)", queue, plain);
        }
        eventually().untilAsserted(() -> assertEquals(List.of("1"), payloads(queue)));
    }

    @Test
    default void aPushThatWaitsForTheDeletionIsEncrypted() throws SQLException {
        String queue = sealed();
        try (Connection deleter = database().open(); Statement statement = deleter.createStatement()) {
            deleter.setAutoCommit(false);
            statement.execute("delete from lockstep.queue where name = '" + queue + "'");
            CompletableFuture<Boolean> isEncrypted = CompletableFuture.supplyAsync(() -> encryptsPushes(queue));
            database().awaitWaiting(deleter, "");
            deleter.commit();
            assertTrue(isEncrypted.join());
        }
    }

    /** Sends the statements that such a node sends. */
    @Test
    default void theDatabaseBindsANodeOfTheLastRelease() throws SQLException {
        String queue = deleted();
        String timer = "insert into lockstep.timer (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id,"
            + " message_id, payload, created_at, updated_at)"
            + " values (%s, '%s', 'k', 'p', now(), now(), 't', gen_random_uuid(), '1', now(), now())";
        String buffered = "insert into lockstep.buffered_message (tenant, queue_name, partition_name, message_id, transaction_id, payload)"
            + " values (%s, '%s', 'p', gen_random_uuid(), 't', '1')";
        for (String insert : List.of(timer, buffered)) {
            assertEquals("40001", stateOfAttempt(insert.formatted(DEFAULT_TENANT, queue)));
            assertEquals("", stateOfAttempt(insert.formatted(DEFAULT_TENANT, queue + "-other")));
        }

        String decrypt = "update lockstep.queue set encryption_enabled = false where name = '" + queue + "'";
        database().execute("begin; insert into lockstep.queue (tenant, name, namespace, task) values (%s, '%s', '', ''); %s; commit"
            .formatted(DEFAULT_TENANT, queue, decrypt));
        assertTrue(encryptsPushes(queue));

        database().execute(decrypt);
        assertFalse(encryptsPushes(delete(queue, "")));
    }

    private String stateOfAttempt(String sql) throws SQLException {
        try (Connection connection = database().open(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            try {
                statement.execute(sql);
                return "";
            } catch (SQLException e) {
                return e.getSQLState();
            } finally {
                connection.rollback();
            }
        }
    }

    @Test
    default void theDeletionOfATenantForgetsOnlyItsOwnEncryptedQueues() {
        UUID tenant = UUID.randomUUID();
        String queue = deleted();
        database().execute("insert into lockstep.queue (tenant, name, namespace, task, encryption_enabled)"
            + " values (?, ?, '', '', true), (?, 'present', '', '', true)", tenant, queue, tenant);
        database().execute("delete from lockstep.queue where tenant = ? and name = ?", tenant, queue);
        String remembered = "select count(*) from lockstep.encrypted_queue where tenant = ?";
        assertEquals(2, database().number(remembered, tenant));

        assertEquals(1, server().http().delete("/api/v1/resources/tenant?tenant=" + tenant).json().at("/deleted/queues").asInt());

        assertEquals(0, database().number(remembered, tenant));
        assertTrue(encryptsPushes(queue));
    }

    @Test
    default void encryptionDoesNotBeginWhileAScheduleHasAPayload() {
        String queue = Broker.unique("lasting");
        Map<String, String> payloads = Map.of("-empty", "{ }", "-null", "null", "-report", "{\"patient\":7}");
        payloads.forEach((suffix, payload) -> assertEquals(200, plan(queue + suffix, queue, payload).status()));
        plan(queue + "-other", queue + "-other", "1");
        try {
            assertEquals(409, turnOn(queue).status());
            assertEquals(404, server().http().get(QUEUES + queue).status());
            assertEquals(409,
                server().http().post("/api/v1/pull/open", Map.of("queue", queue, "options", List.of("encryptionEnabled=true"))).status());

            configure(queue, Map.of());
            for (String payload : List.of("[]", "\"null\"", "{\"patient\":7}")) {
                plan(queue + "-report", queue, payload);
                Response refused = turnOn(queue);
                assertEquals(409, refused.status());
                assertTrue(refused.text().contains("plain text: " + queue + "-report. "), refused.text());
                assertFalse(refused.text().contains("patient"), refused.text());
            }
            assertEquals(3, configure(queue, Map.of()).at("/options/retryLimit").asInt());

            plan(queue + "-report", queue, "{}");
            assertEquals(200, turnOn(queue).status());

            // 2.0.0 has allowed this
            database().execute("update lockstep.schedule set payload = '1' where name = ?", queue + "-report");
            assertEquals(200, turnOn(queue).status());
            assertEquals(200, turnOn(delete(queue, "")).status());
            assertTrue(encryptsPushes(delete(queue, "")));
        } finally {
            List.of("-empty", "-null", "-report", "-other")
                .forEach(suffix -> server().http().delete("/api/v1/schedules/" + queue + suffix));
        }
    }

    @Test
    default void encryptionWaitsForAScheduleThatIsBeingSaved() throws SQLException {
        String queue = Broker.unique("lasting");
        try (Connection rival = database().open(); Statement statement = rival.createStatement()) {
            rival.setAutoCommit(false);
            // stops the save between its check and its commit
            statement.execute("""
                insert into lockstep.schedule (tenant, name, time_zone, queue_name, partition_name, payload, overlap, consumer_group,
                    missed, paused, attempts, created_at, updated_at)
                values (%s, '%s', 'UTC', 'q', 'p', '{}', true, '', 0, true, 0, now(), now())""".formatted(DEFAULT_TENANT, queue));
            CompletableFuture<Response> saved = CompletableFuture.supplyAsync(() -> plan(queue, queue, "1"), Thread::startVirtualThread);
            database().awaitWaiting(rival, "");
            CompletableFuture<Response> encrypted = CompletableFuture.supplyAsync(() -> turnOn(queue), Thread::startVirtualThread);
            eventually().until(() -> encrypted.isDone()
                || database().number("select count(*) from pg_locks where locktype = 'advisory' and not granted") > 0);
            rival.rollback();

            // a call that waits long starts again, so either may win
            String outcome = saved.join().status() + " " + encrypted.join().status();
            assertTrue(List.of("200 409", "400 200").contains(outcome), outcome);
        } finally {
            server().http().delete("/api/v1/schedules/" + queue);
        }
    }
}
