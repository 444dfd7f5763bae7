package dev.lockstep.platform.database;

import static dev.lockstep.testing.CountingProxy.MARK;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.CountingProxy;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.counted.CountedHandlers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pins how many queries PostgreSQL runs for each hot path, including those inside functions and triggers. Commands without a plan, such as
 * {@code savepoint}, do not count.
 */
class QueryCountsIT {
    private static final int CALLS = 32;
    private static TestDatabase database;
    private static CountingProxy proxy;
    private static ServerProcess server;
    private static Broker broker;

    @BeforeAll
    static void start() throws IOException {
        database = TestDatabase.create("queries");
        database.execute(CountedHandlers.TABLE);
        CountingProxy.revealQueries(database);
        proxy = CountingProxy.to(database.port());
        server = ServerProcess.named("queries").running(LockstepArchive.fileWith(CountedHandlers.class.getPackageName())).on(database)
            .with("LOCKSTEP_PG_PORT", Integer.toString(proxy.port())).start();
        broker = new Broker(server.http());
        for (String queue : List.of("work", "popped-work", "sql-work", "out")) {
            Map<String, Object> workQueue = Map.of("queue", queue, "options", Map.of("ordered", false));
            assertEquals(200, broker.http().post("/api/v1/configure", workQueue).status());
        }
    }

    @AfterAll
    static void stop() throws IOException {
        try (CountingProxy wire = proxy; ServerProcess process = server) {
            // resources close from right to left
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "100, 5"})
    void aPush(int messages, int queries) {
        assertEquals(queries, usual(() -> push("pushed", messages)));
    }

    @ParameterizedTest
    @CsvSource({"popped, 5, 5, 8", "popped-work, 7, 4, 7"})
    void aPopAnAckAndAStepThatAcksAndPushes(String queue, int ofPop, int ofAck, int ofStep) {
        List<Integer> pops = new ArrayList<>();
        int ack = usual(() -> settle(queue, pops, message -> broker.ack(message, "completed")));
        int step = usual(() -> settle(queue, pops, message -> broker.commit(new StepRequest().ack(message).push("next", "p", null, 0))));
        assertEquals(List.of(ofPop, ofAck, ofStep), List.of(lowerQuartile(pops), ack, step));
    }

    /** As a listener in Spring does it. */
    @ParameterizedTest
    @CsvSource({"sql, 8", "sql-work, 7"})
    void anAckAndAPushInSql(String queue, int queries) {
        TestDatabase counted = TestDatabase.at("jdbc:postgresql://localhost:" + proxy.port() + "/queries?password=" + database.password());
        assertEquals(queries, usual(() -> settle(queue, new ArrayList<>(),
            message -> counted.execute("select lockstep.ack(?), lockstep.push('out', '0'), ?", message.get("receipt").asText(), MARK))));
    }

    /** With the handler's own inserts. On a work queue, the lease has its own transaction, which many jobs share under load. */
    @ParameterizedTest
    @CsvSource({"ordered, 1, 1, 11", "work, 1, 2, 15", "lists, " + CountedHandlers.LIST + ", 1, 19"})
    void aJobOfAHandler(String queue, int messages, int transactions, int queries) {
        int ofPush = usual(() -> push("pushed", messages));
        assertEquals(queries, usual(() -> count(1 + transactions, () -> broker.push(items(queue, messages)))) - ofPush);
    }

    private static int settle(String queue, List<Integer> pops, Consumer<JsonNode> settlement) {
        push(queue, 1);
        List<JsonNode> popped = new ArrayList<>();
        pops.add(count(1, () -> popped.addAll(Broker.messages(broker.pop(queue, "batch=1&wait=true")))));
        return count(1, () -> settlement.accept(popped.get(0)));
    }

    private static int push(String queue, int messages) {
        return count(1, () -> broker.push(items(queue, messages)));
    }

    private static List<Map<String, Object>> items(String queue, int count) {
        return Stream.generate(() -> Broker.item(queue, null, UUID.randomUUID() + MARK, MARK)).limit(count).toList();
    }

    /** The queries of the transactions that see a marked message. */
    private static int count(int transactions, Runnable call) {
        int before = proxy.queriesOfMarked().size();
        call.run();
        return await().pollInterval(Duration.ofMillis(5)).until(proxy::queriesOfMarked, all -> all.size() >= before + transactions)
            .stream().skip(before).mapToInt(Integer::intValue).sum();
    }

    /** A call needs more if it creates a partition, or is the first on its connection. */
    private static int usual(IntSupplier call) {
        return lowerQuartile(IntStream.generate(call).limit(CALLS).boxed().toList());
    }

    private static int lowerQuartile(List<Integer> counts) {
        return counts.stream().sorted().toList().get(counts.size() / 4);
    }
}
