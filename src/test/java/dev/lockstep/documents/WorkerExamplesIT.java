package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workers in {@code docs/examples} do what they say. */
@ArquillianTest
@RunAsClient
class WorkerExamplesIT {
    private static final int ORDERS = 20;
    private static final int CUSTOMERS = 3;
    /** The names of queues and of the KV namespace, not those of variables. */
    private static final String NAMES = "(?<=/queue/|['\"])(orders|receipts|paid)\\b";

    /** The client for Java, with what it needs. */
    private static final String CLIENT = Stream.of(LockstepClient.class, Step.class, ObjectMapper.class, JsonParser.class, JsonProperty.class,
        JavaTimeModule.class).map(type -> type.getProtectionDomain().getCodeSource().getLocation().getPath()).distinct()
        .collect(Collectors.joining(File.pathSeparator));

    @TempDir
    private Path folder;
    private final Broker broker = Broker.ofTestServer();
    private final String run = Broker.unique("");
    private Process worker;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void configure() {
        broker.http().post("/api/v1/configure", Map.of("queue", "orders" + run, "options", Map.of("retryLimit", 1)));
    }

    @AfterEach
    void kill() {
        if (worker != null) {
            worker.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"python3, worker.py", "node, worker.mjs", "java, Worker.java"})
    void handlesEachOrderOnce(String command, String file) throws IOException, InterruptedException {
        broker.push(IntStream.range(0, ORDERS).mapToObj(i -> Broker.item("orders" + run, "customer-" + i % CUSTOMERS, "order-" + i, Map.of("total", i)))
            .toList());

        start(command, file, UnaryOperator.identity());
        try {
            Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertTrue(worker.isAlive(), "the worker has ended: " + Files.readString(folder.resolve("output")));
                assertEquals(ORDERS, IntStream.range(0, CUSTOMERS).mapToObj(i -> broker.position("billing", "orders" + run, "customer-" + i))
                    .filter(Objects::nonNull).mapToLong(Long::longValue).sum());
            });
        } finally {
            worker.destroy();
        }

        assertTrue(worker.waitFor(1, TimeUnit.MINUTES), "the worker does not stop");
        assertEquals("", Files.readString(folder.resolve("output"))
            .replaceFirst(".* onDeadLetter\\R.*Message order-0 .* is a dead letter after attempt 1: nothing to pay\\R", ""));
        List<JsonNode> receipts = broker.drain("receipts" + run);
        assertEquals(ORDERS - 1, receipts.size());
        assertEquals(IntStream.range(1, ORDERS).boxed().collect(Collectors.toSet()),
            receipts.stream().map(receipt -> receipt.at("/data/total").intValue()).collect(Collectors.toSet()));
        assertTrue(broker.key("paid" + run, "customer-" + 7 % CUSTOMERS + ":order-7").get("value").booleanValue());
        JsonNode dead = broker.http().get("/api/v1/dlq?queue=orders" + run).json();
        assertEquals(Set.of("order-0 nothing to pay"), dead.get("messages").findValuesAsText("transactionId").stream()
            .map(id -> id + " " + dead.at("/messages/0/errorMessage").textValue()).collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @CsvSource({"python3, worker.py", "node, worker.mjs"})
    void onlyAcksAnOrderWhoseReceiptOrMarkerExists(String command, String file) throws IOException, InterruptedException {
        broker.push("receipts" + run, "Default", "receipt-customer:order-1", Map.of("total", 1));
        broker.http().post("/api/v1/kv", List.of(Map.of("op", "put", "ns", "paid" + run, "key", "customer:order-2", "value", true,
            "forever", true)));
        pushOrders(3);

        start(command, file, UnaryOperator.identity());

        awaitSettled(3);
        assertEquals(List.of("receipt-customer:order-1", "receipt-customer:order-3"), receipts());
        assertEquals(0, deadLetters().size());
    }

    /** The step's push has two items, each of which counts in {@code failedIndex}, and a marker stands before the key that fails. */
    @ParameterizedTest
    @CsvSource({"python3, worker.py", "node, worker.mjs"})
    void failsAnOrderAfterAnotherPrecondition(String command, String file) throws IOException, InterruptedException {
        String step = """
            {"operations": [{"type": "push", "items": [{"queue": "receipts", "payload": 1}, {"queue": "receipts", "payload": 2}]}],
             "kv": [{"op": "putIfAbsent", "ns": "paid", "key": "a", "value": 1, "ttlSeconds": 60, "required": TRUE},
                    {"op": "put", "ns": "paid", "key": "b", "value": 1, "ttlSeconds": 60, "expect": 7, "required": TRUE},
                    {"op": "putIfAbsent", "ns": "paid", "key": "c", "value": 1, "ttlSeconds": 60, "required": TRUE}]}"""
            .replace("TRUE", command.equals("node") ? "true" : "True");
        pushOrders(1);

        start(command, file, text -> beginHandler(text, "return " + step));

        awaitSettled(1);
        assertEquals(1, deadLetters().size());
        assertTrue(deadLetters().at("/0/errorMessage").asText().contains("precondition"), deadLetters()::toString);
        assertEquals(List.of(), receipts());
    }

    @ParameterizedTest
    @CsvSource({"python3, worker.py", "node, worker.mjs"})
    void renewsTheLeaseOfALongJob(String command, String file) throws IOException, InterruptedException {
        pushOrders(1);
        start(command, file, text -> blocking(command, text).replace("LEASE_SECONDS / 3", "0.1"));
        await(() -> assertTrue(Files.exists(folder.resolve("begun"))));

        for (int renewal = 0; renewal < 2; renewal++) {
            long before = endOfLease();
            await(() -> assertTrue(endOfLease() > before, "the lease is not renewed"));
        }
        Files.createFile(folder.resolve("go"));

        awaitSettled(1);
        assertEquals(List.of("receipt-customer:order-1"), receipts());
    }

    @ParameterizedTest
    @CsvSource({"python3, worker.py", "node, worker.mjs"})
    void finishesItsJobAtSigtermAndHoldsNoOther(String command, String file) throws IOException, InterruptedException {
        pushOrders(2);
        start(command, file, text -> blocking(command, text));
        await(() -> assertTrue(Files.exists(folder.resolve("begun"))));

        worker.destroy();
        Files.createFile(folder.resolve("go"));

        assertStopsAfterTheFirstOrder();
    }

    @ParameterizedTest
    @CsvSource({"python3, worker.py", "node, worker.mjs"})
    void givesBackTheOrderThatItsStepHasTakenDuringSigterm(String command, String file) throws IOException, InterruptedException {
        pushOrders(2);

        start(command, file, text -> text.replace("popped = settled", "signal.raise_signal(signal.SIGTERM); popped = settled")
            .replace("held = settled", "process.emit('SIGTERM'); held = settled"));

        assertStopsAfterTheFirstOrder();
    }

    private void assertStopsAfterTheFirstOrder() throws InterruptedException {
        assertTrue(worker.waitFor(1, TimeUnit.MINUTES), "the worker does not stop");
        assertEquals(List.of("receipt-customer:order-1"), receipts());
        assertEquals(0, worker.exitValue());
        List<JsonNode> left = Broker.messages(broker.pop("orders" + run, "consumerGroup=billing&wait=true&timeout=20000"));
        assertEquals(List.of("order-2"), left.stream().map(order -> order.get("transactionId").asText()).toList());
        assertEquals(0, left.get(0).path("failedAttempts").asInt());
    }

    private void start(String command, String file, UnaryOperator<String> change) throws IOException, InterruptedException {
        Assumptions.assumeTrue(isThere(command), command + " is there");
        Path script = Files.writeString(folder.resolve(file),
            change.apply(Files.readString(Path.of("docs/examples", file))).replaceAll(NAMES, "$1" + run));
        ProcessBuilder builder = new ProcessBuilder(command, script.toString()).directory(folder.toFile()).redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile());
        builder.environment().put("CLASSPATH", CLIENT);
        builder.environment().put("LOCKSTEP_URL", "http://localhost:" + Integer.getInteger("test.http.port"));
        worker = builder.start();
    }

    /** Lets the handler create the file "begun", and wait for the file "go". */
    private static String blocking(String command, String text) {
        return beginHandler(text, command.equals("node")
            ? "const fs = await import('node:fs'); fs.writeFileSync('begun', ''); while (!fs.existsSync('go')) await setTimeout(20);"
            : "open('begun', 'w').close()\n    while not os.path.exists('go'): time.sleep(0.02)");
    }

    private static String beginHandler(String text, String statements) {
        return text.replaceFirst("(?m)^(def|async function) handle\\(.*$", "$0\n    " + statements);
    }

    private void pushOrders(int count) {
        broker.push(IntStream.rangeClosed(1, count).mapToObj(i -> Broker.item("orders" + run, "customer", "order-" + i, Map.of("total", i)))
            .toList());
    }

    private void awaitSettled(long count) {
        await(() -> assertEquals(count, broker.position("billing", "orders" + run, "customer")));
    }

    private void await(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            assertTrue(worker.isAlive(), "the worker has ended: " + Files.readString(folder.resolve("output")));
            assertion.run();
        });
    }

    private List<String> receipts() {
        return broker.drain("receipts" + run).stream().map(receipt -> receipt.get("transactionId").asText()).toList();
    }

    private JsonNode deadLetters() {
        return broker.http().get("/api/v1/dlq?queue=orders" + run).json().get("messages");
    }

    private long endOfLease() {
        return TestDatabase.ofTestServer().number("""
            select (extract(epoch from c.lease_until) * 1000)::bigint from lockstep.cursor c
            join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id where q.name = ?""", "orders" + run);
    }

    private static boolean isThere(String command) throws InterruptedException {
        try {
            return new ProcessBuilder(command, "--version").redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start()
                .waitFor() == 0;
        } catch (IOException notThere) {
            return false;
        }
    }
}
