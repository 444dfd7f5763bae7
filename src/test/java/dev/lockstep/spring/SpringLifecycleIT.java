package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Consumer;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Json;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.QueueDefinition;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.Async;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** How an application starts, stops and reports its health. */
class SpringLifecycleIT extends OnSharedServer {
    @QueueDefinition(name = "${queue}-declared",
        options = {"ordered=false", "${option:retryBackoff={\"initialMs\":5}}", "limitKey=partition"})
    static class Waiting {
        final CountDownLatch began = new CountDownLatch(1);
        final CountDownLatch mayReturn = new CountDownLatch(1);

        @LockstepListener(queue = "${queue}", group = "g", concurrency = "${concurrency:1}")
        void handle() throws InterruptedException {
            began.countDown();
            mayReturn.await();
        }
    }

    static class OwnTransaction {
        @LockstepListener(queue = "${queue}")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void handle() {
        }
    }

    @Transactional(readOnly = true)
    static class ReadOnly {
        @LockstepListener(queue = "${queue}")
        void handle() {
        }
    }

    static class Asynchronous {
        @LockstepListener(queue = "${queue}")
        @Async
        void handle() {
        }
    }

    static class Future {
        @LockstepListener(queue = "${queue}")
        CompletableFuture<Void> handle() {
            return new CompletableFuture<>();
        }
    }

    static class TwoPayloads {
        @LockstepListener(queue = "${queue}")
        void handle(String one, String two) {
        }
    }

    static class Unresolved {
        @LockstepListener(queue = "${misspelt}")
        void handle() {
        }
    }

    static class OtherManager {
        @Bean
        JdbcTransactionManager manager() {
            return new JdbcTransactionManager(TestDatabase.ofTestServer().dataSource());
        }
    }

    private final String name = Broker.unique("spring");
    private final Application application = new Application().with("queue", name);

    @SpringTest
    void declaresItsQueuesAndIsHealthy() {
        try (ConfigurableApplicationContext context = application.with("concurrency", 8).start(Waiting.class)) {
            LockstepClient client = new LockstepClient(URI.create(Application.SERVER));
            JsonNode options = client.options(name + "-declared").orElseThrow().tree();
            assertEquals("false 5 partition", options.get("ordered") + " " + options.at("/retryBackoff/initialMs") + " "
                + options.get("limitKey").asText());
            assertTrue(client.options(name).isPresent());
            await().until(() -> health(context, "getStatus").toString(), "UP"::equals);
        }
    }

    @SpringTest
    void startsWithoutAServerAndSaysWhatIsWrong() {
        application.with("lockstep.url", Application.SERVER + "/no/lockstep/here");
        try (ConfigurableApplicationContext context = application.start(Waiting.class)) {
            await().until(() -> ((Map<?, ?>) health(context, "getDetails")).size() == 3);
            assertEquals("DOWN", health(context, "getStatus").toString());
            assertTrue(((Map<?, ?>) health(context, "getDetails")).keySet().containsAll(List.of("server", "queues")));
        }
    }

    @SpringTest
    void refusesADefinitionThatWouldEndEncryption() {
        new Application().with("queue", name).with("option", "encryptionEnabled=false").start(Waiting.class).close();
        new Application().with("queue", name).with("option", "encryptionEnabled=true").start(Waiting.class).close();

        for (String option : List.of("encryptionEnabled=false", "encryptionEnabled=null")) {
            assertRefused("decrypt=true", new Application().with("option", option), Waiting.class);
        }
    }

    @SpringTest
    void refusesToStartWithWhatCannotWork() {
        assertRefused("the pool has 10 connections, but needs 11", new Application().with("concurrency", 9), Waiting.class);
        assertRefused("not Lockstep's database", new Application().with("lockstep.schema", "nowhere"), Waiting.class);
        assertRefused("lockstep.tokn", new Application().with("lockstep.tokn", "x"), Waiting.class);
        assertRefused("does not manage the data source", new Application(), Waiting.class, OtherManager.class);
        assertRefused("retryLimt is no option", new Application().with("option", "retryLimt=1"), Waiting.class);
        assertRefused("ordered has two values", new Application().with("option", "ordered=true"), Waiting.class);
        assertRefused("retryLimit", new Application().with("option", "retryLimit=-1"), Waiting.class);
        assertRefused("must join the transaction", new Application(), OwnTransaction.class);
        assertRefused("read-only", new Application(), ReadOnly.class);
        assertRefused("@Async", new Application(), Asynchronous.class);
        assertRefused("void or a HandlerResult", new Application(), Future.class);
        assertRefused("one payload", new Application(), TwoPayloads.class);
        assertRefused("no property fills in ${misspelt}", new Application(), Unresolved.class);
    }

    private void assertRefused(String text, Application refused, Class<?>... beans) {
        refused.with("queue", name).assertRefused(text, beans);
    }

    @SpringTest
    void aStopWaitsForTheListenerAndTakesNothingNew() throws InterruptedException {
        TestQueue queue = new TestQueue();
        queue.pushAll(List.of(1, 2));
        application.with("queue", queue.name()).with("lockstep.listener.auto-startup", false);
        try (ConfigurableApplicationContext context = application.start(Waiting.class)) {
            LockstepListeners listeners = context.getBean(LockstepListeners.class);
            Waiting bean = context.getBean(Waiting.class);
            assertFalse(listeners.isRunning());
            listeners.start();
            bean.began.await();
            Thread closing = new Thread(context::close);
            closing.start();
            await().until(() -> !listeners.isRunning() && aConsumerWaitsForItsListener());
            bean.mayReturn.countDown();
            closing.join();
            assertEquals(1, queue.depth("g"));
        }
    }

    /** A stop closes each consumer in a thread of its own, which may begin late. */
    private static boolean aConsumerWaitsForItsListener() {
        return Thread.getAllStackTraces().values().stream().map(Arrays::toString)
            .anyMatch(stack -> stack.contains(".awaitTermination(") && stack.contains(Consumer.class.getName() + ".close("));
    }

    @SpringTest
    void aListenerThatOutlastsTheStopIsInterruptedAndCostsNoAttempt() throws InterruptedException {
        TestQueue queue = new TestQueue("retryLimit", 0);
        queue.push(1);
        application.with("queue", queue.name()).with("spring.lifecycle.timeout-per-shutdown-phase", "100ms");
        try (ConfigurableApplicationContext context = application.start(Waiting.class)) {
            context.getBean(Waiting.class).began.await();
        }
        await().until(() -> Thread.getAllStackTraces().keySet().stream().noneMatch(thread -> thread.getName().contains(queue.name())));
        assertEquals(1, queue.depth("g"));
        assertEquals(List.of(), queue.deadLetters());
    }

    @Test
    void describesItsProperties() throws IOException {
        String starter = LockstepProperties.class.getProtectionDomain().getCodeSource().getLocation().toString();
        String file = (starter.endsWith("/") ? starter : "jar:" + starter + "!/") + "META-INF/spring-configuration-metadata.json";
        try (InputStream metadata = URI.create(file).toURL().openStream()) {
            JsonNode properties = new Json(new String(metadata.readAllBytes(), StandardCharsets.UTF_8)).tree().get("properties");
            assertTrue(properties.findValuesAsText("name").containsAll(List.of("lockstep.url", "lockstep.listener.lease-seconds")));
            properties.forEach(property -> assertTrue(property.has("description"), property::toString));
        }
    }

    /** Each Spring Boot has other types for it. */
    private static Object health(ConfigurableApplicationContext context, String part) {
        Object health = ReflectionTestUtils.invokeMethod(context.getBean("lockstepHealthIndicator"), "health");
        return ReflectionTestUtils.invokeMethod(health, part);
    }
}
