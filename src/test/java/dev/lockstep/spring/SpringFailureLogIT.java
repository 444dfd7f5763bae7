package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.ConsumerObserver;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.awaitility.Awaitility;
import org.slf4j.MDC;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The line of a failure has the message's id, and the logging context that the job's own lines have. */
class SpringFailureLogIT extends OnSharedServer {
    private static final Logger LOG = Logger.getLogger("dev.lockstep.client.Consumer");

    private record Line(LogRecord entry, Map<String, String> mdc) {
    }

    static class Tenants implements ListenerInterceptor<String> {
        final List<String> leftOvers = new CopyOnWriteArrayList<>();

        @Override
        public String contextOf(Message message) {
            return "acme";
        }

        @Override
        public AutoCloseable open(String tenant) {
            leftOvers.add(String.valueOf(MDC.get("tenant")));
            return MDC.putCloseable("tenant", tenant);
        }
    }

    static class Jobs {
        final List<Map<String, String>> calls = new CopyOnWriteArrayList<>();
        final List<String> tenantsOfDeadLetters = new CopyOnWriteArrayList<>();

        void run(String job) throws InterruptedException {
            calls.add(mdc());
            switch (job) {
                case "hangs" -> new CountDownLatch(1).await();
                case "commit" -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        throw new IllegalStateException("no commit");
                    }
                });
                default -> throw new IllegalStateException("no payment", new IOException("the bank is closed"));
            }
        }

        @EventListener
        void onDeadLetter(DeadLetterEvent event) {
            tenantsOfDeadLetters.add(String.valueOf(MDC.get("tenant")));
        }
    }

    static class InTransactions extends Jobs {
        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s", timeout = "${timeout}")
        void handle(String job) throws InterruptedException {
            run(job);
        }
    }

    static class Regular extends Jobs {
        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s", timeout = "${timeout}", mode = Mode.REGULAR)
        void handle(String job) throws InterruptedException {
            run(job);
        }
    }

    private static Map<String, String> mdc() {
        return new HashMap<>(Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of()));
    }

    /** This needs a JVM of its own. In that of the tests, JBoss Modules swallows what the client logs. */
    @SpringTest(BootVersion.THREE)
    void theLineOfAFailureHasTheContextOfItsCall() throws Exception {
        Path log = Path.of(System.getProperty("test.build.directory"), "failure-log.log");
        ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", BootVersion.classPath(),
            "-Dtest.http.port=" + Integer.getInteger("test.http.port"), Scenario.class.getName());
        builder.environment().put("JAVA_TOOL_OPTIONS", ShortRun.LINE);
        Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), log.toString());
            assertEquals(0, process.exitValue(), log.toString());
        } finally {
            process.destroyForcibly();
        }
    }

    static final class Scenario {
        private final TestQueue queue = new TestQueue();
        private final List<Line> lines = new CopyOnWriteArrayList<>();

        Scenario() {
            LOG.setFilter(entry -> !entry.getMessage().contains(queue.name() + " failed for") || lines.add(new Line(entry, mdc())));
        }

        public static void main(String[] arguments) {
            Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
            try {
                assertAll(() -> new Scenario().assertLoggedInContext(InTransactions.class, "throws", "commit"),
                    () -> new Scenario().assertLoggedInContext(Regular.class, "throws"), () -> new Scenario().afterATimeout(),
                    () -> new Scenario().inAWorkerOfTheClientWithAnObserver());
            } catch (Throwable failure) {
                failure.printStackTrace();
                System.exit(1);
            }
            System.exit(0);
        }

        private ConfigurableApplicationContext start(Class<?> listener, String timeout) {
            return new Application().with("queue", queue.name()).with("timeout", timeout).start(listener, Tenants.class);
        }

        void afterATimeout() {
            try (ConfigurableApplicationContext context = start(Regular.class, "1s")) {
                queue.push("hangs");

                await().until(() -> !lines.isEmpty());

                assertEquals("acme", lines.get(0).mdc().get("tenant"));
                assertEquals(context.getBean(Jobs.class).calls.get(0), lines.get(0).mdc());
            }
        }

        private void assertLoggedInContext(Class<?> listener, String... payloads) {
            try (ConfigurableApplicationContext context = start(listener, "1m")) {
                Jobs jobs = context.getBean(Jobs.class);
                queue.pushAll(List.of(payloads));

                await().until(() -> jobs.tenantsOfDeadLetters.size() == payloads.length);

                assertEquals(jobs.calls, lines.stream().map(Line::mdc).toList());
                for (Line line : lines) {
                    assertEquals("acme", line.mdc().get("tenant"));
                    assertTrue(line.entry().getMessage().contains(line.mdc().get("messaging.message.id")), line.entry()::getMessage);
                }
                assertEquals("the bank is closed", lines.get(0).entry().getThrown().getCause().getMessage());
                assertEquals(List.of("acme"), jobs.tenantsOfDeadLetters.stream().distinct().toList());
                assertEquals(List.of("null"), context.getBean(Tenants.class).leftOvers.stream().distinct().toList());
            }
        }

        void inAWorkerOfTheClientWithAnObserver() {
            ConsumerObserver observer = new ConsumerObserver() {
                @Override
                public <T> T aroundCall(List<ReceivedMessage> messages, Callable<T> call) throws Exception {
                    try (MDC.MDCCloseable job = MDC.putCloseable("job", messages.get(0).message().id().toString())) {
                        return call.call();
                    }
                }
            };
            try (ConfigurableApplicationContext context = new Application().start(Tenants.class);
                 Consuming worker = context.getBean(LockstepClient.class).consume(
                     Subscription.to(queue.name(), "g").observer(observer), (message, delivery) -> {
                         throw new IOException("the bank is closed");
                     })) {
                queue.push("throws");

                Line line = await().until(() -> lines, all -> !all.isEmpty()).get(0);

                assertEquals(queue.name(), line.mdc().get("messaging.destination.name"));
                assertTrue(line.entry().getMessage().contains(line.mdc().get("job")), line.entry()::getMessage);
            }
        }
    }
}
