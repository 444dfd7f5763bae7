package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Leases;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Handlers on work queues, and lists. */
@ArquillianTest
@RunAsClient
class HandlerWorkQueuesIT {
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String word = Broker.unique("word");
    private final String insert = "insert:" + word + "|";
    private String queue;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.withHandlers();
    }

    private void use(String name) {
        queue = name;
        ScriptedMessages.of(broker, database, queue);
        configure(Map.of("ordered", false));
    }

    private int configure(Map<String, Object> options) {
        return broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", options)).status();
    }

    @AfterEach
    void restoreTheOptions() {
        ScriptedMessages.await().until(() -> configure(Map.of("ordered", true, "leaseTime", 60, "maxLeased", 0)) == 200);
    }

    /** Pushes messages together. A semicolon separates the scripts of a message's attempts. */
    private void push(String partition, List<String> messages) {
        broker.push(messages.stream().map(message -> Broker.item(queue, partition, null, payload(message))).toList());
    }

    private static Map<String, Object> payload(String scripts) {
        return Map.of("attempts", Stream.of(scripts.split(";")).map(attempt -> attempt.split("\\|")).toList());
    }

    private List<String> awaitAttempts(int rows) {
        return ScriptedMessages.await().until(() -> database.texts("select attempt::text from handled where word = ? order by 1", word),
            found -> found.size() >= rows);
    }

    @Test
    void allSlotsWorkOnMessagesWithoutAPartition() throws SQLException {
        use("scripted");
        try (Connection gate = database.open()) {
            gate.createStatement().execute("select pg_advisory_lock(3501)");
            push(null, Collections.nCopies(20, insert + "gate:3501|completed"));
            ScriptedMessages.await().until(() -> database.number("select count(*) from pg_locks where objid = 3501 and not granted") == 8);
        }
        assertEquals(Collections.nCopies(20, "1"), awaitAttempts(20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw:x", "retry:0", "rollbackOnly|completed", "swallow:commit|completed", "sql:rollback|completed",
        "swallow:commit and chain|completed", "swallow:select 1/0|completed", "userCommit|completed", "userRollback|completed"})
    void failedWorkIsUndone(String ending) {
        use("scripted");
        push(null, List.of(insert + ending + ";" + insert + "completed"));
        assertEquals(List.of("2"), awaitAttempts(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"scripted", "regular", "quiet-lists"})
    void aMessageThatWaitsHoldsNoOtherBack(String name) {
        use(name);
        push(null, List.of("retry:600000;completed", "dead:no", "push:" + word + "|completed", "push:" + word + "|archived"));
        ScriptedMessages.await().until(() -> broker.drain(word).size() == 2);
        String partition = ScriptedMessages.await().until(() -> database.texts("""
            select o.partition_id::text from lockstep.open_message o where o.consumer_group = 'workers' and o.failures = 1"""),
            found -> !found.isEmpty()).get(0);
        assertTrue(broker.http().post("/api/v1/resources/partitions/" + partition + "/retry", Map.of("consumerGroup", "workers")).json()
            .get("wasDelayed").asBoolean());
    }

    @ParameterizedTest
    @CsvSource({"retry:0, 1, 4, region, true", "retry:0, 1, 7, region, false", "retry:0, 1, 7, jms-timestamp, true",
        "snooze:0, 9, 4, region, true", "snooze:0, 10, 4, region, false", "snooze:0, 1, 1, region, false"})
    void aJobThatComesBackAtOnceGoesBeforeOrBehindAFreshOne(String result, int times, int priority, String header, boolean goesFirst) {
        for (String name : List.of("scripted", "regular")) {
            use(name);
            configure(Map.of("maxLeased", 1));
            String results = word + name;
            String finish = "push:" + results + "|completed";
            long offset = broker.push(Stream.of((result + ";").repeat(times) + finish, finish).map(scripts -> Map.<String, Object>of(
                "queue", queue, "payload", payload(scripts), "priority", priority, "headers", Map.of(header, "1"))).toList())
                .json().get(goesFirst ? 0 : 1).get("offset").asLong();

            String first = ScriptedMessages.await().until(() -> broker.drain(results), all -> all.size() == 2).get(0).findValue("from")
                .asText();
            assertEquals(Long.toString(offset), first.replaceAll(".*\\D", ""), name);
            restoreTheOptions();
        }
    }

    @Test
    void failuresShareTheirCommits() {
        use("scripted");
        String failed = """
             from lockstep.open_message o join lockstep.message m using (partition_id, message_offset)
            where o.failures = 1 and strpos(m.payload, ?) > 0""";
        AtomicInteger pushed = new AtomicInteger();
        ScriptedMessages.await().until(() -> {
            push(null, Collections.nCopies(40, "retry:600000;push:" + word + "|completed"));
            pushed.addAndGet(40);
            ScriptedMessages.await().until(() -> database.number("select count(*)" + failed, word) == pushed.get());
            return database.number("select count(distinct o.xmin::text)" + failed, word) < pushed.get();
        });

        String partition = database.text("select min(partition_id)" + failed, word);
        assertEquals(200, broker.http().post("/api/v1/resources/partitions/" + partition + "/retry", Map.of("consumerGroup", "workers"))
            .status());
        ScriptedMessages.await().until(() -> broker.drain(word).size() == pushed.get());
    }

    @Test
    void aHandlerThatHasLostItsLeaseCommitsNothing() throws SQLException {
        use("scripted");
        String atGate = "select count(*) from pg_locks where objid = 3502";
        try (Connection gate = database.open()) {
            gate.createStatement().execute("select pg_advisory_lock(3502)");
            push(null, List.of(insert + "gate:3502|completed;" + insert + "completed"));
            ScriptedMessages.await().until(() -> database.number(atGate) == 2);

            Leases.end(queue);
            push(null, List.of("completed"));
            assertEquals(List.of("2"), awaitAttempts(1));
        }

        ScriptedMessages.await().until(() -> database.number(atGate) == 0);
        assertEquals(List.of("2"), awaitAttempts(1));
    }

    @Test
    void theLeaseIsRenewedWhileTheHandlerRuns() {
        use("quiet-lists");
        assertEquals(200, configure(Map.of("leaseTime", 2)));
        push(null, List.of(insert + "park:2600|throw:late;" + insert + "completed"));
        assertEquals(List.of("2"), awaitAttempts(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Default", "named"})
    void aListIsOneTransactionAndAFailureCostsTheOthersNothing(String partition) {
        use("quiet-lists");
        List<String> messages = new ArrayList<>(Collections.nCopies(80, insert + "push:" + word + "|completed"));
        messages.set(42, insert + "throw:x;" + messages.get(0));
        push(partition, messages);
        assertEquals(Stream.concat(Collections.nCopies(79, "1").stream(), Stream.of("2")).toList(), awaitAttempts(80));
        assertEquals(80, broker.drain(word).size());
        assertEquals(4, database.number("select count(*) from handled where word = ? group by xmin::text order by 1 desc limit 1", word));
    }

    @ParameterizedTest
    @CsvSource({"Default,once", "Default,onceNow", "named,once", "named,onceNow"})
    void aMarkerThatExistsCompletesOnlyItsOwnMessageOfAList(String partition, String marker) {
        use("quiet-lists");
        broker.commit(new StepRequest().put("worker", word, 1));
        push(partition, IntStream.range(0, 8).mapToObj(i -> insert + marker + ":" + word + (i == 5 ? "" : i) + "|completed").toList());
        assertEquals(Collections.nCopies(7, "1"), awaitAttempts(7));
    }

    @ParameterizedTest
    @ValueSource(strings = {"once", "onceNow"})
    void ofEqualMarkersInAListOnlyTheFirstIsApplied(String marker) {
        use("quiet-lists");
        String marked = insert + marker + ":" + word + "|completed";
        push("named", List.of(marked, marked, marked, insert + "completed"));
        assertEquals(List.of("1", "1"), awaitAttempts(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Default", "named"})
    void aListArchivesAndCountsEachOfItsMessages(String partition) {
        use("quiet-lists");
        String archived = "select count(*) from lockstep.message_archive where payload like '%" + word + "%'";
        double succeeded = events("succeeded");
        double started = events("started");
        push(partition, Collections.nCopies(12, insert + "archived"));
        awaitAttempts(12);
        assertEquals(12, database.number(archived));
        assertTrue(database.number("select count(distinct xmin::text) from handled where word = ?", word) < 12);
        ScriptedMessages.await().until(() -> events("succeeded") >= succeeded + 12 && events("started") >= started + 12);
    }

    /** The plain messages in between let the server learn the settings of its connections. */
    @Test
    void aHandlerLeavesNothingInTheDatabaseSession() {
        use("scripted");
        String isClean = "sql:select 1 / (current_setting('work_mem') <> '7777kB')::int|";
        push(null, IntStream.range(0, 30)
            .mapToObj(i -> insert + isClean + (i % 3 == 2 ? "sql:set work_mem = '7777kB'|" : "") + "completed").toList());
        assertEquals(Collections.nCopies(30, "1"), awaitAttempts(30));
    }

    @Test
    void aWorkQueueThatCountsDeliveriesHasListsToo() {
        use("quiet-lists");
        assertEquals(200, configure(Map.of("maxDeliveries", 5)));
        try {
            push(null, Collections.nCopies(20, insert + "completed"));
            awaitAttempts(20);
            assertTrue(database.number("select count(distinct xmin::text) from handled where word = ?", word) < 20);
        } finally {
            configure(Map.of("maxDeliveries", 0));
        }
    }

    private double events(String kind) {
        return broker.http().get("/metrics/prometheus").text().lines()
            .filter(line -> line.contains("handler=\"ScriptedListHandler\"") && line.contains("event=\"" + kind + "\""))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    @ParameterizedTest
    @CsvSource({"Default,commit", "Default,rollback", "named,commit", "named,rollback"})
    void aListThatEndsItsTransactionCommitsNothing(String partition, String end) {
        use("quiet-lists");
        String completes = insert + "completed";
        push(partition, IntStream.range(0, 12)
            .mapToObj(i -> insert + "swallow:" + (i % 2 == 0 ? end : "commit") + "|completed;" + completes).toList());
        assertEquals(Collections.nCopies(12, "2"), awaitAttempts(12));
    }
}
