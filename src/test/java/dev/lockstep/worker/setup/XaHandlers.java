package dev.lockstep.worker.setup;

import dev.lockstep.queues.Queues;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;

/** Handlers that store an entity in an XA data source, which JPA enlists only as it flushes. */
public final class XaHandlers {
    private XaHandlers() {
    }

    /** The {@code way} has the name of a method of {@link Work}. Each call reports its attempt and its time to {@code replies}. */
    public record Order(String way, String replies) {
    }

    @Entity(name = "xa_row")
    public static class Row {
        @Id
        private String name;

        protected Row() {
        }

        Row(String name) {
            this.name = name;
        }

        public String name() {
            return name;
        }
    }

    @ApplicationScoped
    public static class Work {
        @PersistenceContext
        private EntityManager entities;
        @EJB(lookup = Lockstep.JNDI_NAME)
        private Lockstep lockstep;

        @Transactional
        public void joined(String name) {
            entities.persist(new Row(name));
        }

        @Transactional
        public void apply(String name) {
            lockstep.apply(new Step().push(name + "-out", 1));
            entities.persist(new Row(name));
        }

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void applyAtCommit(String name) {
            lockstep.applyAtCommit(new Step().push(name + "-out", 1));
            entities.persist(new Row(name));
        }

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void apart(String name) {
            lockstep.apply(new Step().key(KeyOperation.get("xa", name)));
            entities.persist(new Row(name));
        }
    }

    public abstract static class Handler implements MessageHandler<Order> {
        @Inject
        private Work work;
        @EJB(lookup = Queues.JNDI_NAME)
        private Queues queues;

        @Override
        public HandlerResult onMessage(Order order, HandlerContext context) {
            queues.commit(new Step().push(order.replies(), List.of(context.attempt(), System.nanoTime())));
            switch (order.way()) {
                case "joined" -> work.joined(order.replies());
                case "apply" -> work.apply(order.replies());
                case "applyAtCommit" -> work.applyAtCommit(order.replies());
                default -> work.apart(order.replies());
            }
            return HandlerResult.completed();
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "xa-ordered")
    public static class Ordered extends Handler {
    }

    @ApplicationScoped
    @QueueHandler(queue = "xa-work")
    public static class OfWorkQueue extends Handler {
    }

    @ApplicationScoped
    @QueueHandler(queue = "xa-regular", mode = Mode.REGULAR)
    public static class Regular extends Handler {
    }
}
