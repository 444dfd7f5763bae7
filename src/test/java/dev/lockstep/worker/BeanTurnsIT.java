package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.PoolSharing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Beans without {@code maxSession} share 21 turns. They are registered as the adapter does it. */
@ArquillianTest
class BeanTurnsIT {
    private static final int TURNS = 21;

    private final List<HandlerRegistration> beans = new ArrayList<>();
    private final CompletableFuture<Boolean> partner = new CompletableFuture<>();
    private final Set<String> hanging = ConcurrentHashMap.newKeySet();
    private final AtomicInteger handled = new AtomicInteger();

    private record Bean(Runnable work) implements MessageHandler<Message>, PoolSharing {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            work.run();
            return HandlerResult.completed();
        }

        @Override
        public boolean sharesPool() {
            return true;
        }
    }

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void stop() {
        partner.complete(true);
        beans.forEach(HandlerRegistration::close);
    }

    @Test
    void eightBeansThatWaitForANinthFinish() {
        List<TestQueue> waiting = Stream.generate(this::startHanging).limit(8).toList();
        TestQueue ninth = start(new TestQueue("ordered", false), () -> partner.complete(true));
        waiting.forEach(queue -> push(queue, 4));
        await().until(() -> hanging.size() == waiting.size());

        push(ninth, 1);

        await().until(() -> handled.get() == 8 * 4 + 1);
    }

    @Test
    void theOverviewNamesTheHoldersWhileABeanGetsNoTurn() {
        List<TestQueue> holders = Stream.generate(this::startHanging).limit(TURNS).toList();
        TestQueue healthy = start(new TestQueue("ordered", false), () -> { });
        holders.forEach(queue -> push(queue, 1));
        await().until(() -> hanging.size() == TURNS);
        push(healthy, 1);

        String text = await().until(() -> shortages(healthy), texts -> !texts.isEmpty()).get(0);
        assertTrue(text.startsWith("The bean " + Bean.class.getName() + " on " + healthy.name()), text);
        holders.forEach(queue -> assertTrue(text.contains(queue.name() + " (1)"), text));

        partner.complete(true);
        await().until(() -> handled.get() == TURNS + 1);
        // the route caches its answer
        await().untilAsserted(() -> assertEquals(List.of(), shortages(healthy)));
    }

    private TestQueue startHanging() {
        TestQueue queue = new TestQueue("ordered", false);
        return start(queue, () -> {
            hanging.add(queue.name());
            partner.join();
        });
    }

    private TestQueue start(TestQueue queue, Runnable work) {
        beans.add(HandlerRegistration.start(Bean.class, Map.of("queue", queue.name(), "concurrency", 4, "timeoutSeconds", 110),
            new Bean(() -> {
                work.run();
                handled.incrementAndGet();
            })));
        return queue;
    }

    private static void push(TestQueue queue, int messages) {
        queue.pushAll(IntStream.range(0, messages).boxed().toList());
    }

    private static List<String> shortages(TestQueue queue) {
        List<String> texts = new ArrayList<>();
        for (JsonNode item : Http.ofTestServer().get("/api/v1/attention?queue=" + queue.name()).json().get("items")) {
            if (item.get("kind").asText().equals("waits_for_turn")) {
                texts.add(item.get("message").asText());
            }
        }
        return texts;
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(45));
    }
}
