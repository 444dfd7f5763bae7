package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testkit.TestedLockstep;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueDefinition;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** The examples of docs/spring.md that the shop does not have. */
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
    @QueueDefinition(name = "confirmations", options = "ordered=false")
    static class ConfirmationMails {
        @Autowired
        private Mailer mailer;
        @Autowired
        private LockstepTemplate lockstep;

        @EventListener
        void forward(OrderPlaced event) {
            lockstep.push("confirmations", event);
        }

        @LockstepListener(queue = "confirmations", mode = Mode.REGULAR, concurrency = "20")
        void sendConfirmation(OrderPlaced order) {
            mailer.send(order.email(), "Thank you for order " + order.orderId());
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
