package dev.lockstep.platform.contention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writes that wait for a row keep their order, while ten producers wait for a partition of another queue. */
@ArquillianTest
@RunAsClient
class WaitingWritesIT {
    private static final int PRODUCERS = 10;
    private static final int WRITES = 6;
    private static final String PARTITION =
        "select from lockstep.partition p join lockstep.queue q on q.id = p.queue_id and q.name = ? for no key update of p";
    private static final String KEY = "select from lockstep.kv where key = ? for update";

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String crowded = Broker.unique("crowded");
    private final String name = Broker.unique("line");
    private final List<CompletableFuture<Response>> producers = new ArrayList<>();
    private Connection ofProducers;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void letProducersWait() throws SQLException {
        broker.push(crowded, "p", null, 0);
        ofProducers = hold(PARTITION, crowded);
        IntStream.range(0, PRODUCERS).forEach(i -> producers.add(push(crowded, i)));
        awaitWaiting(0);
    }

    @AfterEach
    void letProducersGoOn() throws SQLException {
        ofProducers.close();
        producers.forEach(push -> assertEquals(201, push.join().status()));
    }

    @Test
    void theLastPutOfAKeyWins() throws SQLException {
        put(0).join();

        oneAfterAnother(KEY, i -> i % 2 == 0 ? put(i) : post("transaction", new StepRequest().put("line", name, i)));

        assertEquals(WRITES + 1, value());
    }

    @Test
    void theLastTimerWins() throws SQLException {
        broker.commit(new StepRequest().timer(name, "k", 3_600_000));

        oneAfterAnother("select from lockstep.timer where queue_name = ? for update",
            i -> i <= WRITES ? post("transaction", new StepRequest().timer(name, "k", 3_600_000))
                : http.sendAsync("DELETE", "/api/v1/timers/" + name + "/k", null));

        assertEquals(0, database.number("select count(*) from lockstep.timer where queue_name = ?", name));
    }

    @Test
    void theLastOptionsOfAQueueWin() throws SQLException {
        broker.push(name, "p", null, 0);

        oneAfterAnother("select from lockstep.queue where name = ? for update",
            i -> post("configure", Map.of("queue", name, "options", Map.of("leaseTime", 900 + i))));

        assertEquals(901 + WRITES, database.number("select lease_time from lockstep.queue where name = ?", name));
    }

    @Test
    void pushesAreAppendedInOrder() throws SQLException {
        broker.push(name, "p", null, 0);

        List<Response> pushes = oneAfterAnother(PARTITION, i -> push(name, i));

        assertEquals(IntStream.rangeClosed(1, WRITES + 1).boxed().toList(),
            pushes.stream().map(push -> push.json().at("/0/offset").asInt()).toList());
    }

    @Test
    void aPutFollowsAStepThatWaitsForAnotherRow() throws SQLException {
        CompletableFuture<Response> step = post("transaction", new StepRequest().put("line", name, 1).push(crowded, "p", null, 1));
        awaitWaiting(1);
        CompletableFuture<Response> put = put(2);
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> put.isDone() || waiting() == PRODUCERS + 2);

        ofProducers.rollback();

        assertEquals(List.of(200, 200), List.of(step.join().status(), put.join().status()));
        assertEquals(2, value());
    }

    @Test
    void aStepThatWaitsForAKeyDoesNotBlockItsPartition() throws SQLException {
        put(0).join();
        broker.push(name, "p", null, 0);
        try (Connection holder = hold(KEY, name)) {
            List<CompletableFuture<Response>> steps = IntStream.range(0, 2)
                .mapToObj(i -> post("transaction", new StepRequest().put("line", name, i).push(name, "p", null, i))).toList();
            awaitWaiting(2);

            assertEquals(201, push(name, 1).join().status());

            assertFalse(steps.stream().anyMatch(CompletableFuture::isDone));
            holder.rollback();
            steps.forEach(CompletableFuture::join);
        }
    }

    /** A call that waits in the database gets its row as soon as that is free. */
    @Test
    void eachHeldRowHasOneCallInTheDatabase() throws SQLException {
        assertEquals(1, inDatabase());
        put(0).join();
        try (Connection holder = hold(KEY, name)) {
            List<CompletableFuture<Response>> puts = IntStream.range(0, 8).mapToObj(this::put).toList();
            awaitWaiting(8);

            assertEquals(2, inDatabase());
            holder.rollback();
            puts.forEach(put -> assertEquals(200, put.join().status()));
        }
    }

    /** Sends each write once the one before waits, as a client does that gives up on it. The last one is sent when the row is free. */
    private List<Response> oneAfterAnother(String lock, IntFunction<CompletableFuture<Response>> write) throws SQLException {
        List<CompletableFuture<Response>> writes = new ArrayList<>();
        try (Connection holder = hold(lock, name)) {
            for (int i = 1; i <= WRITES; i++) {
                writes.add(write.apply(i));
                awaitWaiting(i);
            }
            holder.rollback();
        }
        writes.add(write.apply(WRITES + 1));
        List<Response> responses = writes.stream().map(CompletableFuture::join).toList();
        responses.forEach(response -> assertTrue(response.status() < 300, response::text));
        return responses;
    }

    private void awaitWaiting(int besideProducers) {
        Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(50))
            .until(() -> waiting() == PRODUCERS + besideProducers);
    }

    private long waiting() {
        return inDatabase() + http.get("/metrics/prometheus").text().lines().filter(line -> line.startsWith("lockstep_lock_waits"))
            .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    /** Longer than a call without a permit waits. */
    private long inDatabase() {
        return database.number("select count(*) from pg_locks l join pg_stat_activity a using (pid) "
            + "where a.datname = current_database() and l.waitstart < clock_timestamp() - interval '0.5 s'");
    }

    private Connection hold(String lock, String value) throws SQLException {
        Connection holder = database.open();
        holder.setAutoCommit(false);
        try (PreparedStatement statement = holder.prepareStatement(lock)) {
            statement.setString(1, value);
            assertTrue(statement.executeQuery().next(), "there is a row to hold");
        }
        return holder;
    }

    private int value() {
        return http.get("/api/v1/kv/line/" + name).json().get("value").asInt();
    }

    private CompletableFuture<Response> put(int value) {
        return http.sendAsync("PUT", "/api/v1/kv/line/" + name, Map.of("value", value, "ttlSeconds", 600));
    }

    private CompletableFuture<Response> push(String queue, int number) {
        return post("push", Map.of("items", List.of(Broker.item(queue, "p", null, number))));
    }

    private CompletableFuture<Response> post(String route, Object body) {
        return http.sendAsync("POST", "/api/v1/" + route, body);
    }
}
