package dev.lockstep.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules over HTTP: what their runs push, and when they push nothing. */
class ScheduleIT {
    private static final Map<String, Object> YEARLY = Map.of("cron", "0 0 1 1 *");
    /** By default, a server that is a second late drops a run of a schedule that runs every second. */
    private static final int ALL_MISSED = 1000;

    private final ServerProcess server = ServerProcess.shared();
    private final TestDatabase database = server.database();
    private final Http http = server.http();
    private final Broker broker = new Broker(http);
    private final String name = Broker.unique("schedule");
    private final String path = "/api/v1/schedules/" + name;

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(50));
    }

    @Test
    void aScheduleThatWaitsForAGroupThatNeverComesNeedsAttention() {
        http.put(path, Map.of("everySeconds", 1, "queue", name, "payload", 1, "overlap", false, "consumerGroup", "misspelt"));
        await().until(() -> http.get(path).json().hasNonNull("leftOutSince"));
        database.execute("update lockstep.schedule set last_run_at = last_run_at - interval '1 minute' where name = ?", name);

        JsonNode item = await().until(() -> http.get("/api/v1/attention?queue=" + name).json().at("/items/0"),
            first -> first.path("kind").asText().equals("schedule_stalled"));
        assertEquals(List.of("urgent", name), List.of(item.get("severity").asText(), item.get("name").asText()));
    }

    /** Other tests measure the same server. */
    @AfterEach
    void delete() {
        http.delete(path);
    }

    @BeforeEach
    void createQueue() {
        broker.push(name, "Default", "first", 0);
        broker.pop(name, "autoAck=true");
    }

    private JsonNode put(Map<String, Object> timing, Map<String, Object> options) {
        Map<String, Object> body = new HashMap<>(Map.of("queue", name, "payload", Map.of("for", "test")));
        body.putAll(timing);
        body.putAll(options);
        Response response = http.put(path, body);
        assertEquals(200, response.status(), response::text);
        return response.json();
    }

    /** The transactionIds of the messages that the schedule has pushed. */
    private List<String> pushed() {
        return database.texts("select m.transaction_id from lockstep.message m join lockstep.partition p on p.id = m.partition_id"
            + " join lockstep.queue q on q.id = p.queue_id where q.name = ? and m.transaction_id like ? order by m.message_offset", name, name + "@%");
    }

    /** Waits until the schedule has caught up, as if no server had run since 2020. */
    private void missYears() {
        database.execute("update lockstep.schedule set next_run_at = '2020-01-01 00:00+00', due_at = clock_timestamp() where name = ?", name);
        // the job sleeps until a call wakes it
        http.post(path + "/resume", null);
        await().until(() -> database.text("select next_run_at > clock_timestamp() from lockstep.schedule where name = ?", name).equals("t"));
    }

    @Test
    void pushesAMessageForEachRunOnTime() {
        JsonNode created = put(Map.of("everySeconds", 1), Map.of("partition", "p", "missed", ALL_MISSED));
        assertEquals(10, created.get("nextRuns").size());
        Instant first = Instant.parse(created.at("/nextRuns/0").asText());
        await().until(() -> pushed().size() >= 3);
        http.post(path + "/pause", null);

        List<String> pushed = pushed();
        assertEquals(IntStream.range(0, pushed.size()).mapToObj(i -> name + "@" + first.plusSeconds(i)).toList(), pushed);
        JsonNode message = Broker.messages(broker.pop(name, "batch=1")).get(0);
        assertEquals("{\"for\":\"test\"} p", message.get("data") + " " + message.get("partition").asText());
        assertTrue(Instant.parse(message.get("createdAt").asText()).isBefore(first.plusSeconds(30)), message::toString);
        assertEquals(pushed.get(pushed.size() - 1), http.get(path).json().get("lastTransactionId").asText());
    }

    @Test
    void pausesResumesRunsNowAndDeletes() {
        String next = put(YEARLY, Map.of()).at("/nextRuns/0").asText();
        assertTrue(next.endsWith("-01-01T00:00:00.000000Z"), next);

        assertEquals(0, http.post(path + "/pause", null).json().get("nextRuns").size());
        // whoever saves the schedule again does not know of the pause
        assertTrue(put(YEARLY, Map.of()).get("paused").asBoolean());
        JsonNode ran = http.post(path + "/run", null).json();
        assertEquals("queued " + pushed().get(0), ran.get("status").asText() + " " + ran.get("transaction_id").asText());
        assertEquals(next, http.post(path + "/resume", null).json().at("/nextRuns/0").asText());
        assertEquals(1, pushed().size());

        assertTrue(http.get("/api/v1/schedules?limit=100").text().contains(name));
        assertEquals(200, http.delete(path).status());
        for (Response response : List.of(http.get(path), http.delete(path), http.post(path + "/run", null), http.post(path + "/pause", null))) {
            assertEquals("404 not_found", response.status() + " " + response.json().get("code").asText());
        }
    }

    @Test
    void listsPageByPage() {
        Map<String, Object> body = Map.of("everySeconds", 3600, "queue", name, "payload", 1);
        List<String> names = IntStream.range(0, 3).mapToObj(i -> name + "-" + i).toList();
        names.forEach(one -> http.put("/api/v1/schedules/" + one, body));

        JsonNode page = http.get("/api/v1/schedules?limit=2&after=" + name).json();
        assertEquals(names.get(1), page.get("next").asText());
        assertEquals(names.get(2), http.get("/api/v1/schedules?limit=1&after=" + page.get("next").asText()).json().at("/schedules/0/name").asText());
        names.forEach(one -> http.delete("/api/v1/schedules/" + one));
    }

    @Test
    void leavesOutRunsUntilTheGroupHasSettledTheLastMessage() {
        put(Map.of("everySeconds", 1), Map.of("overlap", false, "consumerGroup", "workers", "missed", ALL_MISSED));
        await().until(() -> pushed().size() == 1);
        String first = pushed().get(0);
        JsonNode planned = http.get(path).json();
        // at least two further runs have come and pushed nothing
        await().until(() -> Instant.parse(http.get(path).json().at("/nextRuns/0").asText())
            .isAfter(Instant.parse(planned.at("/nextRuns/0").asText()).plusSeconds(1)));
        assertEquals(List.of(first), pushed());
        assertEquals(Instant.parse(planned.get("lastRunAt").asText()).plusSeconds(1),
            Instant.parse(http.get(path).json().get("leftOutSince").asText()));

        JsonNode message = Broker.messages(broker.pop(name, "consumerGroup=workers&subscriptionMode=all&batch=1000")).stream()
            .filter(one -> one.get("transactionId").asText().equals(first)).findFirst().orElseThrow();
        assertEquals(200, broker.ack(message, "completed").status());
        await().until(() -> pushed().size() == 2);
    }

    /** The group starts behind the message, and never gets it. */
    @Test
    void doesNotWaitForAGroupThatStartedLater() {
        put(Map.of("everySeconds", 1), Map.of("overlap", false, "consumerGroup", "late"));
        await().until(() -> pushed().size() == 1);
        assertEquals(204, broker.pop(name, "consumerGroup=late&subscriptionMode=new").status());
        await().until(() -> pushed().size() == 2);
    }

    @Test
    void makesUpTheNewestRunsAfterYearsWithoutAServer() {
        put(YEARLY, Map.of("missed", 0));
        missYears();
        assertEquals(List.of(), pushed());

        put(YEARLY, Map.of("missed", 3));
        missYears();
        int year = Instant.now().atZone(ZoneOffset.UTC).getYear();
        assertEquals(IntStream.rangeClosed(year - 2, year).mapToObj(i -> name + "@" + i + "-01-01T00:00:00Z").toList(), pushed());
    }

    /** The test prints how late the runs are. */
    @Test
    void runsManySchedulesAtTheSameMoment() {
        int many = 1000;
        put(YEARLY, Map.of());
        database.execute("""
            insert into lockstep.schedule
            select (jsonb_populate_record(s, jsonb_build_object('name', s.name || '/' || i, 'partition_name', 'p' || i % 10,
                'next_run_at', m.at, 'due_at', m.at))).*
            from lockstep.schedule s, generate_series(1, ?) i, (select date_trunc('second', clock_timestamp()) + interval '2 seconds' as at) m
            where s.name = ?""", many, name);
        http.post(path + "/resume", null);
        String pushed = " from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id"
            + " where q.name = ? and m.transaction_id like q.name || '/%'";
        await().until(() -> database.number("select count(*)" + pushed, name) == many);

        System.out.println("schedules: " + many + " due at once, milliseconds late: " + database.text("select string_agg(round(late)::text, ' ')"
            + " from (select unnest(percentile_disc(array[0, 0.5, 0.99, 1]) within group (order by"
            + " extract(epoch from m.created_at - split_part(m.transaction_id, '@', 2)::timestamptz) * 1000)) as late" + pushed + ") l", name));
        assertEquals(many, database.number("select count(distinct m.transaction_id)" + pushed, name));
        database.execute("delete from lockstep.schedule where name like ?", name + "/%");
    }

    @Test
    void aScheduleThatCannotPushStopsNoOther() throws SQLException {
        String other = Broker.unique("other");
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("select 1 from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = '" + name + "' for update of p");
            put(Map.of("everySeconds", 1), Map.of());
            http.put("/api/v1/schedules/" + other, Map.of("everySeconds", 1, "queue", other, "payload", 1));
            await().until(() -> http.get(path).json().get("attempts").asInt() > 0);
            assertEquals("retry: another transaction holds a lock that this call needs", http.get(path).json().get("lastError").asText());
            await().until(() -> http.get("/api/v1/schedules/" + other).json().hasNonNull("lastRunAt"));
            holder.rollback();
        }
        await().until(() -> !pushed().isEmpty());
        http.delete("/api/v1/schedules/" + other);
    }

    /** The change waits for the attempt, and so comes before what is written about its failure. */
    @ParameterizedTest
    @ValueSource(strings = {"pause", "put"})
    void aScheduleThatIsChangedDuringAFailingRunStaysSo(String change) throws SQLException {
        String other = Broker.unique("other");
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("select 1 from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = '" + name + "' for update of p");
            put(Map.of("everySeconds", 1), Map.of());
            database.awaitWaiting(holder, "");
            if (change.equals("pause")) {
                http.post(path + "/pause", null);
            } else {
                put(YEARLY, Map.of());
            }
            http.put("/api/v1/schedules/" + other, Map.of("everySeconds", 1, "queue", other, "payload", 1));
            await().until(() -> http.get("/api/v1/schedules/" + other).json().hasNonNull("lastRunAt"));
            holder.rollback();
        }
        http.delete("/api/v1/schedules/" + other);
        assertEquals("t", database.text("select due_at is not distinct from next_run_at from lockstep.schedule where name = ?", name));
        assertEquals(0, http.get(path).json().get("attempts").asInt());
    }

    @Test
    void refusesWhatIsWrong() {
        Response response = http.put(path, Map.of("cron", "0 0 30 2 *", "queue", name, "payload", 1));
        assertEquals("400 cron is invalid: there is no such day", response.status() + " " + response.json().get("error").asText());
        assertEquals(413, http.put("/api/v1/schedules/" + "x".repeat(412), Map.of("everySeconds", 1, "queue", name, "payload", 1)).status());
        assertEquals(404, http.get(path).status());
    }
}
