package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Several messages in a transaction, and leasing ahead. */
class SpringManyIT extends OnSharedServer {
    private static final String FAILING = "00075";

    /** Stores each message with the id of its transaction and its attempt. */
    static class Store {
        @Autowired
        private JdbcTemplate jdbc;

        void store(String name, Transaction transaction) {
            jdbc.update("insert into spring_row (name) values (concat_ws(' ', ?, pg_current_xact_id(), ?))", name, transaction.attempt());
            if (name.equals(FAILING)) {
                throw new IllegalStateException("only this one fails");
            }
        }
    }

    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class OneByOne extends Store {
        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s", leaseAhead = "${ahead:}")
        void handle(String name, Transaction transaction) {
            store(name, transaction);
        }
    }

    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class Lists extends Store {
        final List<Integer> sizes = new CopyOnWriteArrayList<>();

        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s", messagesPerTransaction = "${most:4}")
        void handle(List<Message> messages, Transaction transaction) {
            sizes.add(messages.size());
            messages.forEach(message -> store(message.as(String.class), transaction));
        }
    }

    static class ListAndPayload {
        @LockstepListener(queue = "${queue}")
        void handle(List<Message> messages, String payload) {
        }
    }

    /** Notes the most messages that were leased during one of its calls. */
    static class Leases {
        final AtomicInteger most = new AtomicInteger();
        private final TestDatabase database = TestDatabase.ofTestServer();

        @LockstepListener(queue = "${queue}", group = "g", leaseAhead = "${ahead:}")
        void handle(Message message) {
            most.accumulateAndGet((int) database.number("select coalesce(max(lease_end), 0) from lockstep.cursor where partition_id = ?",
                message.partitionId()) - (int) message.offset() + 1, Math::max);
        }
    }

    private final Application application = new Application();

    @SpringTest
    void eachMessageHasItsOwnTransactionByDefault() {
        assertMostInATransaction(1, new TestQueue(), OneByOne.class);
    }

    @SpringTest
    void aBatchSizeWithoutAListGivesOneWarning() {
        application.with("lockstep.listener.messages-per-transaction", 3);
        try (Output output = new Output()) {
            assertMostInATransaction(1, new TestQueue(), OneByOne.class);
            List<String> warnings = output.linesWith("messagesPerTransaction needs");
            assertTrue(warnings.size() == 1 && warnings.get(0).contains("handle(List<String> messages)"), warnings::toString);
        }
    }

    @SpringTest
    void aListenerMayTakeThemAsAList() {
        assertMostInATransaction(4, new TestQueue(), Lists.class);
        application.withJpa();
        assertMostInATransaction(4, new TestQueue("ordered", false), Lists.class);
    }

    private void assertMostInATransaction(int most, TestQueue queue, Class<?> listener) {
        Row.createTable();
        List<String> names = new ArrayList<>();
        Runnable pushMore = () -> {
            List<String> more = names(names.size(), 100);
            names.addAll(more);
            queue.pushAll(more);
        };
        pushMore.run();
        try (ConfigurableApplicationContext context = application.with("queue", queue.name()).start(listener)) {
            queue.feedUntil(() -> mostInATransaction() >= most, pushMore);
            context.getBeanProvider(Lists.class).ifAvailable(lists -> assertEquals(most, Collections.max(lists.sizes)));
        }
        assertEquals(1, queue.deadLetters().size());
        assertEquals(names.stream().filter(name -> !name.equals(FAILING)).map(name -> name + " in attempt 1").toList(),
            rows().map(row -> row[0] + " in attempt " + row[2]).toList());
        assertEquals(most, mostInATransaction());
    }

    private static List<String> names(int first, int count) {
        return IntStream.range(first, first + count).mapToObj("%05d"::formatted).toList();
    }

    private static Stream<String[]> rows() {
        return Row.names().stream().map(row -> row.split(" "));
    }

    private static long mostInATransaction() {
        return Collections.max(rows().collect(Collectors.groupingBy(row -> row[1], Collectors.counting())).values());
    }

    @SpringTest
    void leasingAheadCanBeSwitchedOff() {
        assertLeasesAhead(true);
        application.with("lockstep.listener.lease-ahead", false);
        assertLeasesAhead(false);
        application.with("ahead", true);
        assertLeasesAhead(true);
    }

    private void assertLeasesAhead(boolean expected) {
        TestQueue queue = new TestQueue();
        Runnable pushMore = () -> queue.pushAll(names(0, 30));
        pushMore.run();
        try (ConfigurableApplicationContext context = application.with("queue", queue.name()).start(Leases.class)) {
            AtomicInteger most = context.getBean(Leases.class).most;
            queue.feedUntil(() -> !expected || most.get() > 1, pushMore);
            assertTrue(expected ? most.get() > 1 : most.get() == 1, most + " leased");
        }
    }

    @SpringTest
    void refusesWhatIsOutOfRange() {
        application.with("queue", new TestQueue().name());
        application.with("most", 1000).start(Lists.class).close();
        application.with("most", 1001).assertRefused("messagesPerTransaction is 1 to 1000", Lists.class);
        application.with("most", 0).assertRefused("messagesPerTransaction is 1 to 1000", Lists.class);
        application.with("ahead", "never").assertRefused("true or false, not never", OneByOne.class);
        application.assertRefused("only a Transaction", ListAndPayload.class);
    }
}
