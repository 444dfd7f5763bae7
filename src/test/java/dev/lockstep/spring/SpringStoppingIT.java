package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Mode;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Calls that are running when their listener stops, and calls that hang. */
class SpringStoppingIT extends OnSharedServer {
    /** Jobs of two writes. Every 25th call hangs between them, and takes an interrupt for the end of its job. */
    static class Exports {
        private final AtomicInteger calls = new AtomicInteger();
        @Autowired
        private JdbcTemplate jdbc;
        @Value("${hangs}")
        private boolean hangs;

        public static void main(String[] arguments) {
            new Application(arguments[0], TestDatabase.ofTestServer()).with("queue", arguments[1]).with("hangs", true)
                .with("spring.lifecycle.timeout-per-shutdown-phase", "1s").start(Exports.class).registerShutdownHook();
            System.out.println("started");
        }

        @LockstepListener(queue = "${queue}", group = "g", concurrency = "4", leaseSeconds = "10")
        void export(int job) {
            jdbc.update("insert into spring_export values (?, 1)", job);
            boolean isSlow = hangs && calls.incrementAndGet() % 25 == 0;
            if (isSlow) {
                System.out.println("hanging");
            }
            try {
                new CountDownLatch(1).await(isSlow ? 600_000 : hangs ? 20 : 0, TimeUnit.MILLISECONDS);
                jdbc.update("insert into spring_export values (?, 2)", job);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    static class SlowCallback {
        final CountDownLatch began = new CountDownLatch(1);
        @Autowired
        private JdbcTemplate jdbc;

        @LockstepListener(queue = "${queue}", group = "g")
        void handle() {
            jdbc.update("insert into spring_row (name) values ('first half')");
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    began.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException swallowed) {
                        // as a careless callback does
                    }
                }
            });
        }
    }

    static class Hanging {
        final CompletableFuture<Void> mayReturn = new CompletableFuture<>();

        @LockstepListener(id = "hanging", queue = "${queue}", group = "g", timeout = "${timeout:}")
        @Transactional(timeout = 5)
        void handle() {
            mayReturn.join();
        }

        void release() {
            mayReturn.complete(null);
        }
    }

    record Export(int pages) {
    }

    /** The example of docs/stopping.md. */
    static class Loop {
        final CountDownLatch began = new CountDownLatch(1);

        @LockstepListener(id = "export", queue = "${exports.queue}", group = "reports", mode = Mode.REGULAR, timeout = "2h")
        HandlerResult export(Export export, Delivery delivery) {
            for (int page = 0; page < export.pages(); page++) {
                if (delivery.isStopRequested()) {
                    return HandlerResult.abandon("stopped at page " + page);
                }
                writePage(export, page);
            }
            return HandlerResult.completed();
        }

        private void writePage(Export export, int page) {
            began.countDown();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final TestQueue queue = new TestQueue("retryLimit", 0);
    private final Application application = new Application().with("queue", queue.name());

    /** {@code -Dstops=20} repeats it. */
    @SpringTest(BootVersion.THREE)
    @Tag("release")
    void sigtermUnderLoadLeavesNoHalfJob() throws IOException, InterruptedException {
        database.execute("drop table if exists spring_export; create table spring_export (job int, half int)");
        queue.configure("ordered", false);
        int jobs = 0;
        for (int stop = 0; stop < Integer.getInteger("stops", 2); stop++, jobs += 100) {
            queue.pushAll(IntStream.range(jobs, jobs + 100).boxed().toList());
            runUntilSigterm();
        }
        try (ConfigurableApplicationContext context = application.with("hangs", false).start(Exports.class)) {
            await().until(() -> context.isRunning() && queue.depth("g") == 0);
        }
        assertEquals(List.of(), database.texts("select job from spring_export group by job having count(*) <> 2 or sum(half) <> 3"));
        assertEquals(jobs, database.number("select count(distinct job) from spring_export"));
    }

    private void runUntilSigterm() throws IOException, InterruptedException {
        String classes = Stream.of(((URLClassLoader) getClass().getClassLoader()).getURLs())
            .map(url -> Path.of(URI.create(url.toString())).toString()).collect(Collectors.joining(File.pathSeparator));
        Path log = Files.createTempFile("exports", ".log");
        Process process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
            "-cp", classes, Exports.class.getName(), Application.SERVER, queue.name())
            .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            await().atMost(5, TimeUnit.MINUTES)
                .until(() -> !process.isAlive() || Files.readAllLines(log).containsAll(List.of("started", "hanging")));
            process.destroy();
            assertTrue(process.waitFor(1, TimeUnit.MINUTES));
            assertEquals(143, process.exitValue());
            assertTrue(Files.readString(log).contains("The shutdown has interrupted the listener"));
        } finally {
            process.destroyForcibly();
            System.out.println(Files.readString(log));
            Files.delete(log);
        }
    }

    @SpringTest
    void anInterruptInACallbackOfTheCommitRollsBack() throws InterruptedException {
        Row.createTable();
        queue.push(1);
        application.with("spring.lifecycle.timeout-per-shutdown-phase", "100ms");
        try (ConfigurableApplicationContext context = application.start(SlowCallback.class)) {
            context.getBean(SlowCallback.class).began.await();
        }
        assertEquals(1, await().until(queue::pop, popped -> !popped.isEmpty()).get(0).get("deliveryAttempt").asInt());
        assertEquals(List.of(), Row.names());
    }

    @SpringTest
    void stoppingOneListenerRaisesItsSignal() throws InterruptedException {
        queue.push(new Export(6000));
        try (ConfigurableApplicationContext context = application.with("exports.queue", queue.name()).start(Loop.class)) {
            context.getBean(Loop.class).began.await();
            context.getBean(LockstepListeners.class).stop("export");
            assertEquals(1, queue.depth("reports"));
            assertEquals(List.of(), queue.deadLetters());
        }
    }

    @SpringTest
    void aHungCallShowsInTheLogTheGaugeAndTheHealthDetails() {
        application.using("Metrics", "SimpleMetricsExport", "CompositeMeterRegistry");
        try (Output output = new Output(); ConfigurableApplicationContext context = application.start(Hanging.class)) {
            var gauge = context.getBean(MeterRegistry.class).get("lockstep.listener.oldest.running").tag("listener", "hanging").timeGauge();
            assertEquals(0, gauge.value());
            queue.push(1, "transactionId", "m-1");
            try {
                await().until(() -> gauge.value(TimeUnit.SECONDS) >= 2 && !output.linesWith("LockSupport.park").isEmpty());
                Object health = ReflectionTestUtils.invokeMethod(context.getBean("lockstepHealthIndicator"), "health");
                Map<String, String> details = ReflectionTestUtils.invokeMethod(health, "getDetails");
                assertEquals("UP", ReflectionTestUtils.invokeMethod(health, "getStatus").toString());
                assertTrue(details.get("oldestRunningCall").matches("\\d+ s in hanging"), details::toString);
                List<String> lines = output.linesWith("The listener hanging has been running for");
                assertTrue(lines.size() == 1 && lines.get(0).contains("WARN") && lines.get(0).contains("m-1"), lines::toString);
            } finally {
                context.getBean(Hanging.class).release();
            }
            await().until(() -> gauge.value() == 0);
        }
    }

    @SpringTest
    void aTimeoutFailsTheAttemptAndNeedsAUnit() {
        queue.push(1);
        try (ConfigurableApplicationContext context = application.with("timeout", "300ms").start(Hanging.class)) {
            try {
                await().until(() -> queue.deadLetters().toString().contains("the handler timed out after 300 ms"));
            } finally {
                context.getBean(Hanging.class).release();
            }
        }
        application.with("timeout", "12h").start(Hanging.class).close();
        application.with("timeout", "30").assertRefused("needs a unit, such as 30s", Hanging.class);
        application.with("timeout", "0s").assertRefused("more than zero", Hanging.class);
        application.with("timeout", "soon").assertRefused("soon", Hanging.class);
    }
}
