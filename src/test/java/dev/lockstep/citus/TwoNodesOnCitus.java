package dev.lockstep.citus;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.citus.MoveRaces.Pair;
import dev.lockstep.documents.ExampleCalls;
import dev.lockstep.http.HttpCases;
import dev.lockstep.jobs.TestJobs;
import dev.lockstep.platform.database.ClaimFunctionsIT;
import dev.lockstep.platform.database.OldCell;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.CitusCluster;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.worker.Bank;
import dev.lockstep.worker.BankHistory;
import jakarta.persistence.SharedCacheMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes with default settings, whose cell is distributed while they run. Only the profile {@code citus} runs this. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TwoNodesOnCitus {
    /** Jobs and handlers only log a statement that Citus refuses, and try again. */
    private static final Pattern REFUSAL = Pattern.compile("ERROR: .*(syntax error|not allowed|not supported|cannot|distributed plan)");
    /** Widens the moment in which a pop has locked its cursor on the old machine, and not yet written it on the new one. */
    private static final String SLOW_CURSORS = """
        create table lockstep.slowness (seconds float primary key);
        create function lockstep.be_slow() returns trigger language plpgsql as $$
        begin
            perform pg_sleep(seconds) from lockstep.slowness;
            return null;
        end $$;
        create trigger is_slow before update on lockstep.cursor execute function lockstep.be_slow()""";

    private final CitusCluster cluster = new CitusCluster();
    private final List<ServerProcess> nodes = List.of(cluster.node("citus-1").withApiDocument(), cluster.node("citus-2"));
    private final Broker first = new Broker(nodes.get(0).http());
    private final Broker second = new Broker(nodes.get(1).http());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @BeforeAll
    void start(@TempDir Path folder) {
        cluster.createCell(OldCell::create);
        Path bank = folder.resolve("bank.war");
        Bank.archive(cluster.database(), SharedCacheMode.NONE).as(ZipExporter.class).exportTo(bank.toFile());
        nodes.forEach(node -> node.deploying(bank).with("LOCKSTEP_METRICS_INTERVAL_S", "1")
            .with("LOCKSTEP_ENCRYPTION_KEY", ServerProcess.KEY).launch());
        nodes.forEach(node -> node.awaitHealthy(Duration.ofMinutes(5)));
        cluster.database().execute(SLOW_CURSORS);
        cluster.distribute();
        nodes.forEach(node -> Awaitility.await().atMost(Duration.ofMinutes(1))
            .until(() -> Files.readString(node.log()).contains("Citus distributes the schema")));
        Awaitility.await().until(() -> cluster.database().text(
            "select relpersistence from pg_class where oid = 'lockstep.disk_reserve'::regclass").equals("p"));
        Awaitility.await("the functions on the worker").atMost(Duration.ofMinutes(1)).until(cluster::workerHasFunctions);
    }

    @AfterAll
    void stop() throws IOException {
        threads.shutdownNow();
        nodes.forEach(ServerProcess::close);
        for (ServerProcess node : nodes) {
            assertEquals(Optional.empty(), Files.readAllLines(node.log()).stream().filter(REFUSAL.asPredicate()).findFirst());
        }
    }

    @TestFactory
    List<DynamicContainer> httpCases() throws IOException {
        return HttpCases.against(first.http());
    }

    /** The examples are about queues with leased, waiting and dead messages. */
    @TestFactory
    Stream<DynamicTest> everyGetRoute() {
        ExampleCalls examples = ExampleCalls.on(first.http());
        first.http().post("/api/v1/system/steps", Map.of("enabled", false));
        return examples.calls().stream().filter(call -> call.verb().equals("GET"))
            .map(call -> DynamicTest.dynamicTest(call.operation(), () -> {
                Response response = first.http().get(call.path());
                assertTrue(response.status() < 300, response.status() + " " + response.text());
            }));
    }

    @TestFactory
    Stream<DynamicTest> races() {
        return IntStream.rangeClosed(1, Integer.getInteger("citus.moves", 5))
            .mapToObj(move -> DynamicTest.dynamicTest("move " + move, this::raceDuringAMove));
    }

    private void raceDuringAMove() {
        List<Pair> pairs = new MoveRaces(first).prepare();
        List<CompletableFuture<Response>> calls = new ArrayList<>();
        cluster.database().execute("insert into lockstep.slowness values (0.3) on conflict do nothing");
        cluster.move(() -> {
            pairs.forEach(pair -> calls.add(CompletableFuture.supplyAsync(() -> pair.first().apply(first), threads)));
            assertWaiting(calls);
            for (int i = 0; i < pairs.size(); i++) {
                calls.add(compete(pairs.get(i), calls.get(i)));
            }
            assertWaiting(calls.subList(0, pairs.size()));
            // a pop that has got so far lets its rival finish first
            cluster.suspendWaiting("update lockstep.cursor");
        });
        calls.forEach(CompletableFuture::join);
        cluster.database().execute("delete from lockstep.slowness");
        assertAll(IntStream.range(0, pairs.size()).mapToObj(i -> () -> {
            List<Response> both = List.of(calls.get(i).join(), calls.get(pairs.size() + i).join());
            assertAll(pairs.get(i).name(), () -> {
                both.forEach(response -> assertTrue(response.status() < 300, response.status() + " " + response.text()));
                pairs.get(i).check().accept(both);
            });
        }));
    }

    /** A pop does not wait for a locked cursor, so it asks again for as long as its rival is under way. */
    private CompletableFuture<Response> compete(Pair pair, CompletableFuture<Response> rival) {
        return CompletableFuture.supplyAsync(() -> Stream.generate(() -> pair.second().apply(second))
            .filter(response -> response.status() != 204 || rival.isDone()).findFirst().orElseThrow(), threads);
    }

    private static void assertWaiting(List<CompletableFuture<Response>> calls) {
        Awaitility.await().during(Duration.ofMillis(300)).until(() -> calls.stream().noneMatch(CompletableFuture::isDone));
    }

    /** Without the limit on the worker, the call would end as a timeout of its statement. */
    @Test
    void theLimitOfAWaitForALockHoldsOnTheWorker() throws SQLException {
        String queue = Broker.unique("locked");
        first.push(queue, "p", "first", 1);
        JsonNode message = Broker.messages(first.pop(queue, "subscriptionMode=all&consumerGroup=" + queue)).get(0);
        try (Connection holder = cluster.database().open(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("select from lockstep.cursor where consumer_group = '" + queue + "' for update");
            Response skip = first.http().post("/api/v1/resources/partitions/" + message.get("partitionId").asText() + "/skip",
                Map.of("consumerGroup", queue, "transactionId", "first"));
            assertEquals(409, skip.status(), skip.text());
        }
    }

    @Test
    void aNewDelayHoldsForTheOpenMessagesOfAWorkQueue() {
        String queue = Broker.unique("delayed");
        configure(queue, Map.of("ordered", false));
        first.push(List.of(1, 2).stream().map(n -> Map.<String, Object>of("queue", queue, "payload", n, "priority", 9)).toList());
        assertEquals(1, Broker.messages(first.pop(queue, "batch=1")).size());

        configure(queue, Map.of("ordered", false, "delayedProcessing", 3600));
        assertEquals(204, first.pop(queue, "batch=1").status());

        configure(queue, Map.of("ordered", false, "delayedProcessing", 0));
        assertEquals(1, Broker.messages(first.pop(queue, "batch=1&wait=true")).size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJobWhoseLeaseHasExpiredIsCancelled(boolean ordered) {
        TestJobs jobs = TestJobs.create(first, ordered).push("a", "b");
        jobs.pop();
        assertEquals("running", jobs.cancel("a"));
        jobs.expireLeases(cluster.database());

        assertEquals("cancelled", jobs.cancel("a"));
        assertEquals("b", jobs.pop().get("data").asText());
    }

    @Test
    void theWorkerRunsTheFunctionsOfAPop() {
        ClaimFunctionsIT.assertServesAPopThatCallsBoth(first);
    }

    private void configure(String queue, Map<String, Object> options) {
        Response configured = first.http().post("/api/v1/configure", Map.of("queue", queue, "options", options));
        assertEquals(200, configured.status(), configured.text());
    }

    @Test
    void history() {
        AtomicReference<CompletableFuture<Void>> running = new AtomicReference<>(CompletableFuture.completedFuture(null));
        new BankHistory(nodes.stream().map(ServerProcess::httpPort).toList(), cluster.database()).withoutSql().run(group -> {
            if (group % 3 == 0) {
                running.get().join();
                running.set(CompletableFuture.runAsync(group % 9 == 6 ? cluster::crashWorker : cluster::move, threads));
            }
        });
        running.get().join();
    }
}
