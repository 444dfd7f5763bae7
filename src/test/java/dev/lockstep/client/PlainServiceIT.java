package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Expiry;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services in JVMs of their own, for their options, and because JBoss Modules on the class path of the tests swallows what is logged. */
@ArquillianTest
@RunAsClient
class PlainServiceIT {
    /** Keeps the common pool busy. Its handler makes a dead letter of one message, and completes another. */
    public static final class Busy {
        public static void main(String[] arguments) throws InterruptedException {
            for (int i = 0; i < ForkJoinPool.getCommonPoolParallelism(); i++) {
                ForkJoinPool.commonPool().execute(new Semaphore(0)::acquireUninterruptibly);
            }
            LockstepClient client = LockstepClient.builder(URI.create(arguments[0])).schema("other").build();
            client.apply(new Step().push(Push.to(arguments[1], "no number").transactionId("m-1")).push(arguments[1], 1));
            CountDownLatch handled = new CountDownLatch(1);
            Consumer consumer = client.consume(Subscription.to(arguments[1], "g"), (message, delivery) -> {
                message.as(Integer.class);
                handled.countDown();
                return null;
            });
            System.out.println("handled: " + handled.await(60, TimeUnit.SECONDS));
            consumer.close();
        }
    }

    /** Fails until its message is a dead letter. */
    public static final class Failing {
        public static void main(String[] arguments) throws InterruptedException {
            LockstepClient client = LockstepClient.builder(URI.create(arguments[0])).schema("other").build();
            client.apply(new Step().push(Push.to(arguments[1], 1).transactionId("m-1")));
            CountDownLatch dead = new CountDownLatch(1);
            Consumer consumer = client.consume(Subscription.to(arguments[1], "g").observer(new ConsumerObserver() {
                @Override
                public void onDeadLetter(ReceivedMessage message, String reason, Throwable cause) {
                    dead.countDown();
                }
            }), (message, delivery) -> {
                throw new IOException("the bank is closed");
            });
            System.out.println("dead: " + dead.await(60, TimeUnit.SECONDS));
            consumer.close();
        }
    }

    /** Has four threads for one partition. */
    public static final class Crowded {
        public static void main(String[] arguments) throws InterruptedException {
            CountDownLatch warned = new CountDownLatch(1);
            Logger log = Logger.getLogger(Consumer.class.getName());
            log.setFilter(line -> {
                warned.countDown();
                return true;
            });
            LockstepClient client = new LockstepClient(URI.create(arguments[0]));
            Step backlog = new Step();
            Stream.generate(() -> 1).limit(500).forEach(payload -> backlog.push(arguments[1], payload));
            client.apply(backlog);
            Consumer consumer = client.consume(Subscription.to(arguments[1], "g").concurrency(4), (message, delivery) -> {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                return null;
            });
            warned.await(60, TimeUnit.SECONDS);
            consumer.close();
            log.setFilter(null);
        }
    }

    /** The step of each message pushes the receipt that its payload names. All but those called "alone" also write a marker. */
    public static final class Duplicating {
        public static void main(String[] arguments) throws InterruptedException {
            LockstepClient client = new LockstepClient(URI.create(arguments[0]));
            String queue = arguments[1];
            client.apply(new Step().push(Push.to(queue, "a").transactionId("first")).push(Push.to(queue, "a").transactionId("alone"))
                .push(Push.to(queue, "b").transactionId("marked")).push(Push.to(queue, "a").transactionId("dropped"))
                .push(Push.to(queue, "a").transactionId("again")));
            CountDownLatch handled = new CountDownLatch(5);
            Consumer consumer = client.consume(Subscription.to(queue, "g"), (message, delivery) -> {
                handled.countDown();
                Step step = new Step().push(Push.to(queue + "-receipts", 1).transactionId(message.as(String.class)));
                return message.transactionId().equals("alone") ? step : step.once("plain", queue, Expiry.after(Duration.ofHours(1)));
            });
            System.out.println("handled: " + handled.await(60, TimeUnit.SECONDS));
            consumer.close();
        }
    }

    private final String queue = Broker.unique("plain");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void needsNoThreadOfTheCommonPool() throws IOException {
        assertPrints(run(Busy.class, "-XX:ActiveProcessorCount=4"), "handled: true");
    }

    @Test
    void needsNoModuleForSqlAndLogsADeadLetter() throws IOException {
        assertPrints(run(Busy.class, "--limit-modules=java.net.http,java.logging"), "handled: true",
            "SEVERE: Message m-1 of queue " + queue + " is a dead letter after attempt 1: ", ", caused by com.fasterxml");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWarningNamesTheAttemptAndTheBackOffOfTheQueue(boolean ordered) throws IOException {
        Broker.ofTestServer().http().post("/api/v1/configure", Map.of("queue", queue, "options",
            Map.of("ordered", ordered, "retryLimit", 2, "retryBackoff", Map.of("initialMs", 100, "factor", 3, "jitter", 0.5))));
        assertPrints(run(Failing.class), "dead: true", "m-1 in attempt 1, next attempt in 100 to 150 ms",
            "m-1 in attempt 2, next attempt in 300 to 450 ms", "m-1 in attempt 3, no attempt follows");
    }

    @Test
    void warnsIfItsThreadsShareOneOrderedPartition() throws IOException {
        assertPrints(run(Crowded.class), "WARNING: Queue " + queue + ": only one of 4 threads works", "partition Default");
    }

    @Test
    void warnsOnceIfADuplicatePushDropsOtherPartsOfAStep() throws IOException {
        assertWarnsOnce(run(Duplicating.class), "message dropped of queue " + queue + " has a duplicate push", "transactionId");
    }

    private static void assertWarnsOnce(String printed, String... texts) {
        List<String> warnings = printed.lines().filter(line -> line.startsWith("WARNING: ")).toList();
        assertTrue(printed.contains("handled: true") && !printed.contains("handled: false"), printed);
        assertEquals(1, warnings.size(), printed);
        assertPrints(warnings.get(0), texts);
    }

    private static void assertPrints(String printed, String... texts) {
        assertTrue(Stream.of(texts).allMatch(printed::contains), printed);
    }

    private String run(Class<?> service, String... options) throws IOException {
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.endsWith(".jar") || new File(entry).getName().matches("(jackson|lockstep).*"))
            .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Duser.language=en",
            "-XX:TieredStopAtLevel=1", "-cp", classes));
        command.addAll(List.of(options));
        command.addAll(List.of(service.getName(), Gateway.SERVER.toString(), queue));
        return new String(new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream().readAllBytes(),
            StandardCharsets.UTF_8);
    }
}
