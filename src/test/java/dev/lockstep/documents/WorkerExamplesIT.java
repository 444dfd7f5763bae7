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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Assumptions;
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

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @CsvSource({"python3, worker.py", "node, worker.mjs", "java, Worker.java"})
    void handlesEachOrderOnce(String command, String file) throws IOException, InterruptedException {
        Assumptions.assumeTrue(isThere(command), command + " is there");
        broker.http().post("/api/v1/configure", Map.of("queue", "orders" + run, "options", Map.of("retryLimit", 1)));
        broker.push(IntStream.range(0, ORDERS).mapToObj(i -> Broker.item("orders" + run, "customer-" + i % CUSTOMERS, "order-" + i, Map.of("total", i)))
            .toList());
        Path script = Files.writeString(folder.resolve(file), Files.readString(Path.of("docs/examples", file)).replaceAll(NAMES, "$1" + run));
        ProcessBuilder builder = new ProcessBuilder(command, script.toString()).redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile());
        builder.environment().put("CLASSPATH", CLIENT);
        builder.environment().put("LOCKSTEP_URL", "http://localhost:" + Integer.getInteger("test.http.port"));

        Process worker = builder.start();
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
        assertTrue(broker.key("paid" + run, "order-7").get("value").booleanValue());
        JsonNode dead = broker.http().get("/api/v1/dlq?queue=orders" + run).json();
        assertEquals(Set.of("order-0 nothing to pay"), dead.get("messages").findValuesAsText("transactionId").stream()
            .map(id -> id + " " + dead.at("/messages/0/errorMessage").textValue()).collect(Collectors.toSet()));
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
