package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testkit.TestedLockstep;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueDefinition;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** The examples of docs/spring.md and docs/spring-reference.md that the shop does not have. */
class SpringExamplesIT extends OnSharedServer {
    record OrderPlaced(long orderId, String email) {
    }

    static class Mailer {
        final List<String> sent = new CopyOnWriteArrayList<>();

        void send(String address, String text) {
            sent.add(address + ": " + text);
        }
    }

    @Component
    @QueueDefinition(name = "confirmations", options = {"ordered=false", "retryLimit=20", "retryBackoff={\"initialMs\":10000}",
        "retentionEnabled=true", "completedRetentionSeconds=604800"})
    static class ConfirmationMails {
        @Autowired
        private LockstepTemplate lockstep;

        @EventListener
        void forward(OrderPlaced event) {
            lockstep.push("confirmations", event);
        }

        @Autowired
        private Mailer mailer;

        @LockstepListener(queue = "confirmations", mode = Mode.REGULAR, concurrency = "20")
        void sendConfirmation(OrderPlaced order) {
            mailer.send(order.email(), "Thank you for order " + order.orderId());
        }
    }

    @QueueDefinition(name = "order-invoices")
    static class Invoices {
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired
        private LockstepTemplate lockstep;

        @TransactionalEventListener
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void invoice(OrderPlaced event) {
            jdbc.update("insert into order_invoice (order_id) values (?)", event.orderId());
            lockstep.push("order-invoices", event);
        }
    }

    record PageView(String url, String visitor) {
    }

    @QueueDefinition(name = "view-statistics")
    static class PageViews {
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired
        private LockstepTemplate lockstep;

        @Transactional
        public void importViews(List<PageView> views) {
            lockstep.pushAll("views", views, (push, view) -> push.partition(view.visitor()));
        }

        @LockstepListener(queue = "views", messagesPerTransaction = "100")
        void store(List<PageView> views) {
            jdbc.update("insert into page_view (url, visitor) select * from unnest(?, ?)",
                views.stream().map(PageView::url).toArray(String[]::new),
                views.stream().map(PageView::visitor).toArray(String[]::new));
            lockstep.pushAll("view-statistics", views);
        }
    }

    @SpringTest
    void aListIsPushedStoredAndPassedOn() {
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("create table page_view (url text, visitor text)");
        try (ConfigurableApplicationContext context = new Application().start(PageViews.class)) {
            TestedLockstep kit = context.getBean(TestedLockstep.class);
            int earlier = kit.pushed("view-statistics").size();
            context.getBean(PageViews.class)
                .importViews(List.of(new PageView("/a", "ada"), new PageView("/b", "bob"), new PageView("/c", "ada")));

            kit.awaitSettled("views", null);
            assertEquals(List.of("ada/a", "bob/b", "ada/c"), database.texts("select visitor || url from page_view order by url"));
            assertEquals(earlier + 3, kit.pushed("view-statistics").size());
        } finally {
            database.execute("drop table page_view");
        }
    }

    @SpringTest
    void aListenerAfterTheCommitStoresARowAndItsMessage() {
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("create table order_invoice (order_id bigint)");
        try (ConfigurableApplicationContext context = new Application().start(Invoices.class)) {
            TestedLockstep kit = context.getBean(TestedLockstep.class);
            int earlier = kit.pushed("order-invoices").size();
            context.getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> context.publishEvent(new OrderPlaced(7, "ada@example.com")));

            assertEquals(List.of("7"), database.texts("select order_id from order_invoice"));
            assertEquals(earlier + 1, kit.pushed("order-invoices").size());
        } finally {
            database.execute("drop table order_invoice");
        }
    }

    @SpringTest
    void anEventBecomesAMailIfItsTransactionCommits() {
        try (ConfigurableApplicationContext context = new Application().start(Mailer.class, ConfirmationMails.class)) {
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
            transactions.executeWithoutResult(status -> {
                context.publishEvent(new OrderPlaced(1, "bob@example.com"));
                status.setRollbackOnly();
            });
            transactions.executeWithoutResult(status -> context.publishEvent(new OrderPlaced(2, "ada@example.com")));
            await().until(() -> !context.getBean(Mailer.class).sent.isEmpty());
            context.getBean(TestedLockstep.class).awaitSettled("confirmations", null);
            assertEquals(List.of("ada@example.com: Thank you for order 2"), context.getBean(Mailer.class).sent);
        }
    }
}
