package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testkit.TestedLockstep;
import dev.lockstep.worker.spi.QueueDefinition;
import java.util.List;
import java.util.stream.LongStream;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** The recipe for Spring Modulith in docs/spring-reference.md. */
class SpringModulithIT extends OnSharedServer {
    private static final int ORDERS = 20;

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes({@JsonSubTypes.Type(OrderPlaced.class), @JsonSubTypes.Type(OrderCancelled.class)})
    public sealed interface OrderEvent permits OrderPlaced, OrderCancelled {
        long orderId();
    }

    public record OrderPlaced(long orderId) implements OrderEvent {
    }

    public record OrderCancelled(long orderId) implements OrderEvent {
    }

    @QueueDefinition(name = "order-events")
    record Forwarder(LockstepTemplate lockstep) {
        @EventListener
        void forward(OrderEvent event) {
            String type = event.getClass().getSimpleName();
            lockstep.push("order-events", event, push -> push.partition("order-" + event.orderId()).header("type", type));
        }
    }

    /** A cancellation that overtakes its order releases nothing, and the reservation then stays. */
    record Stock(JdbcTemplate jdbc) {
        @LockstepListener(queue = "order-events", group = "stock")
        void updateStock(OrderEvent event) {
            switch (event) {
                case OrderPlaced placed -> reserve(placed);
                case OrderCancelled cancelled -> release(cancelled);
            }
        }

        private void reserve(OrderPlaced order) {
            jdbc.update("insert into spring_row (name) values (?)", "reserved " + order.orderId());
            if (order.orderId() == 1 && jdbc.queryForObject("select nextval('spring_attempt')", Long.class) == 1) {
                throw new IllegalStateException("its cancellation must wait for the retry");
            }
        }

        private void release(OrderCancelled order) {
            jdbc.update("update spring_row set name = ? where name = ?", "released " + order.orderId(), "reserved " + order.orderId());
        }
    }

    record Carts(JdbcTemplate jdbc) {
        @LockstepListener(queue = "order-events", group = "cart", where = "headers.type = 'OrderPlaced'")
        void clearCart(OrderPlaced placed) {
            clear(placed);
        }

        private void clear(OrderPlaced order) {
            jdbc.update("insert into spring_row (name) values (?)", "cleared " + order.orderId());
        }
    }

    @SpringTest
    void eachReactionGetsItsEventsAndNoCancellationOvertakesItsOrder() {
        Row.createTable();
        TestDatabase.ofTestServer().execute("create sequence spring_attempt owned by spring_row.id");
        try (ConfigurableApplicationContext context = new Application().using("Jackson").with("lockstep.listener.concurrency", 4)
                .with("lockstep.listener.retry-delay", "200ms").start(Forwarder.class, Stock.class, Carts.class)) {
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
            transactions.executeWithoutResult(status -> {
                context.publishEvent(new OrderPlaced(0));
                status.setRollbackOnly();
            });
            LongStream.rangeClosed(1, ORDERS).parallel().forEach(order -> placeAndCancelIfOdd(transactions, context, order));

            TestedLockstep kit = context.getBean(TestedLockstep.class);
            kit.awaitCompleted("order-events", "stock");
            kit.awaitCompleted("order-events", "cart");
            assertEquals(LongStream.rangeClosed(1, ORDERS).boxed()
                    .flatMap(order -> List.of("cleared " + order, (order % 2 == 1 ? "released " : "reserved ") + order).stream())
                    .sorted().toList(), Row.names().stream().sorted().toList());
        }
    }

    private static void placeAndCancelIfOdd(TransactionTemplate transactions, ApplicationEventPublisher events, long order) {
        transactions.executeWithoutResult(_ -> events.publishEvent(new OrderPlaced(order)));
        if (order % 2 == 1) {
            transactions.executeWithoutResult(_ -> events.publishEvent(new OrderCancelled(order)));
        }
    }
}
