package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Mode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;

/** Two methods never share a group, and the upgrade step parts those that did. */
class SpringGroupsIT extends OnSharedServer {
    static class Stock {
        final List<String> orders = new CopyOnWriteArrayList<>();

        @LockstepListener(queue = "${queue}", group = "${stock:}", where = "${where:}")
        void reserve(String order) {
            orders.add(order);
        }
    }

    static class Carts {
        final List<String> orders = new CopyOnWriteArrayList<>();

        @LockstepListener(id = "carts", queue = "${queue}", group = "${carts:}", where = "${where:}", mode = Mode.REGULAR)
        void clear(String order) {
            orders.add(order);
        }
    }

    static class OtherStock extends Stock {
    }

    static class Overloads {
        @LockstepListener(queue = "${queue}-payments")
        void on(String payment) {
        }

        @LockstepListener(queue = "${queue}-payments")
        void on(Integer payment) {
        }
    }

    static class TwoStocks {
        @Bean
        Stock north() {
            return new Stock();
        }

        @Bean
        Stock south() {
            return new Stock();
        }
    }

    static class OfJms {
        @JmsListener(destination = "${queue}")
        void first(String order) {
        }

        @JmsListener(destination = "${queue}")
        void second(String order) {
        }
    }

    private final Broker broker = Broker.ofTestServer();

    private static Application on(TestQueue queue) {
        return new Application().with("queue", queue.name());
    }

    private static void assertRefused(Application application, List<Class<?>> beans, String... texts) {
        RuntimeException refusal = assertThrows(RuntimeException.class, () -> application.start(beans.toArray(Class<?>[]::new)).close());
        Stream.of(texts).forEach(text -> Application.assertSays(text, refusal));
    }

    @SpringTest
    void twoMethodsOfOneGroupAreRefusedBeforeEitherGetsAMessage() {
        TestQueue queue = new TestQueue();
        queue.push("order");
        assertRefused(on(queue).with("stock", "shop").with("carts", "shop"), List.of(Stock.class, Carts.class), "Stock.reserve(String)",
            "Carts.clear(String)", "the group shop of the queue " + queue.name(), "one method with concurrency", "a group of its own",
            "docs/upgrading.md#listeners-that-share-a-group");
        assertEquals(List.of("order"), queue.drain("shop"));
    }

    @SpringTest
    void theDefaultGroupCountsAndOneErrorNamesAllSharedGroups() {
        assertRefused(on(new TestQueue()).with("carts", Ack.QUEUE_MODE), List.of(Stock.class, Carts.class, Overloads.class),
            "the default group", "Stock.reserve(String)", "Carts.clear(String)", "Overloads.on(String)", "Overloads.on(Integer)");
    }

    /** Each subclass may do something else in it. */
    @SpringTest
    void anInheritedMethodCountsForEachClass() {
        assertRefused(on(new TestQueue()), List.of(Stock.class, OtherStock.class), "$Stock.reserve", "$OtherStock.reserve");
    }

    @SpringTest
    void beansOfOneClassAndJmsListenersMayCompete() {
        try (ConfigurableApplicationContext context = on(new TestQueue()).withJms().start(TwoStocks.class, OfJms.class)) {
            assertEquals(List.of("north.reserve", "south.reserve"), context.getBean(LockstepListeners.class).ids());
        }
    }

    @SpringTest
    void theUpgradeStepKeepsTheBacklogOfAnOrderedQueue() throws IOException {
        assertUpgrades(true, "shop");
        assertUpgrades(true, "");
    }

    @SpringTest
    void theUpgradeStepKeepsTheBacklogOfAWorkQueue() throws IOException {
        assertUpgrades(false, "shop");
        assertUpgrades(false, "");
    }

    @SpringTest
    void theUpgradeStepFailsForAWrongNameAndChangesNothing() throws IOException {
        TestQueue queue = new TestQueue();
        queue.pushAll(List.of("done", "waiting"));
        assertTrue(queue.ack(queue.one(), "completed"));
        Application.assertSays("ERROR: the group", assertThrows(AssertionError.class, () -> copyGroup(queue.name(), "typo")));
        Application.assertSays("ERROR: the group", assertThrows(AssertionError.class, () -> copyGroup(queue.name() + "-typo", "g")));

        copyGroup(queue.name(), "g");
        assertEquals(List.of("waiting"), queue.drain("cart"));
        Application.assertSays("duplicate key", assertThrows(AssertionError.class, () -> copyGroup(queue.name(), "g")));
        assertEquals(List.of(), queue.drain("cart"));
    }

    /** The named group has a filter, and has begun with {@code fromNow}. */
    private void assertUpgrades(boolean isOrdered, String group) throws IOException {
        TestQueue queue = new TestQueue("ordered", isOrdered);
        String stored = group.isEmpty() ? Ack.QUEUE_MODE : group;
        String where = group.isEmpty() ? "" : "data != 'unwanted'";
        if (!group.isEmpty()) {
            queue.push("before the group", "partition", "early");
            new LockstepClient(URI.create(Application.SERVER))
                .registerGroup(new Subscription(queue.name(), group, false, 1, 60).where(where));
            queue.push("unwanted", "partition", "unread");
        }
        List<String> unfinished = Stream.concat(leavePartitions(queue, stored), leaveJobs(queue, stored, isOrdered)).sorted().toList();

        copyGroup(queue.name(), stored);

        assertEquals(unfinished.size(), queue.depth("cart"));
        queue.age(Duration.ofHours(2));
        try (ConfigurableApplicationContext context =
                on(queue).with("stock", group).with("carts", "cart").with("where", where).start(Stock.class, Carts.class)) {
            await().until(() -> queue.depth(stored) + queue.depth("cart") == 0);
            assertEquals(unfinished, context.getBean(Stock.class).orders.stream().sorted().toList());
            assertEquals(unfinished, context.getBean(Carts.class).orders.stream().sorted().toList());
        }
    }

    /** Has the group read half of one partition, and nothing of another. Returns what is unfinished. */
    private Stream<String> leavePartitions(TestQueue queue, String group) {
        queue.pushAll(List.of("first of a partition", "second of a partition"), "partition", "begun");
        queue.push("on an unread partition", "partition", "unread");
        assertEquals(List.of("first of a partition"), TestQueue.payloads(Broker.messages(
            broker.http().get("/api/v1/pop/queue/" + queue.name() + "/partition/begun?batch=1&autoAck=true&consumerGroup=" + group))));
        return Stream.of("second of a partition", "on an unread partition");
    }

    /** On a work queue, unfinished jobs lie before the group's position, and finished ones behind it. Returns what is unfinished. */
    private static Stream<String> leaveJobs(TestQueue queue, String group, boolean isOrdered) {
        queue.pushAll(List.of("done", "retrying", "leased", "done later", "waiting"));
        assertTrue(queue.ack(next(queue, group, "done"), "completed"));
        assertTrue(queue.ack(next(queue, group, "retrying"), "retry", "delayMs", 3_600_000));
        if (isOrdered) {
            return Stream.of("retrying", "leased", "done later", "waiting");
        }
        next(queue, group, "leased");
        assertTrue(queue.ack(next(queue, group, "done later"), "completed"));
        queue.push("bulk", "priority", 1);
        queue.push("urgent", "priority", 9);
        assertTrue(queue.ack(next(queue, group, "urgent"), "completed"));
        return Stream.of("retrying", "leased", "waiting", "bulk");
    }

    private static JsonNode next(TestQueue queue, String group, String payload) {
        JsonNode message = queue.one("consumerGroup", group);
        assertEquals(payload, message.get("data").asText());
        return message;
    }

    /** Runs the script of the manual, which creates the group {@code cart}. */
    private static void copyGroup(String queue, String group) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("test.project.directory"), "docs/upgrading.md"));
        String script = Pattern.compile("(?s)## Listeners that share a group.*?```sql\n(.*?)```").matcher(page).results().findFirst()
            .orElseThrow().group(1);
        TestDatabase.ofTestServer().execute(script.replace("'orders'", "'" + queue + "'").replace("'shop'", "'" + group + "'"));
    }
}
