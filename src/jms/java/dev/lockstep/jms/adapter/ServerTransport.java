package dev.lockstep.jms.adapter;

import dev.lockstep.jms.broker.PendingSend;
import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Transport;
import dev.lockstep.queues.Queues;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.worker.spi.HandlerContext;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Calls the Lockstep in the same server. */
@NullMarked
final class ServerTransport implements Transport {
    private static final ScopedValue<Delivering> DELIVERING = ScopedValue.newInstance();
    /** Lockstep may be deployed again while the adapter stays. */
    private static final long LOOK_UP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TransactionSynchronizationRegistry transactions;
    private final DataSourceWatch dataSources = new DataSourceWatch();
    private volatile @Nullable Beans beans;

    private record Beans(Lockstep steps, Queues queues, long foundAt) {
    }

    private record Delivering(@Nullable Object transaction, HandlerContext context, List<PendingSend> held) {
    }

    ServerTransport(TransactionSynchronizationRegistry transactions) {
        this.transactions = transactions;
    }

    DataSourceWatch dataSources() {
        return dataSources;
    }

    @SuppressWarnings("BanJNDI")
    private Beans beans() {
        Beans known = beans;
        if (known == null || System.nanoTime() - known.foundAt() > LOOK_UP_NANOS) {
            try {
                known = new Beans(InitialContext.doLookup(Lockstep.JNDI_NAME), InitialContext.doLookup(Queues.JNDI_NAME),
                    System.nanoTime());
            } catch (NamingException e) {
                throw new StepFailedException("retry", "lockstep.war is not deployed on this server", true, false, e);
            }

            beans = known;
        }
        return known;
    }

    @Override
    public Queues queues() {
        return beans().queues();
    }

    /** Runs a message-driven bean. What it sends in its own transaction is written together with its ack. */
    void deliver(HandlerContext context, Runnable bean) {
        Delivering delivering = new Delivering(transactions.getTransactionKey(), context, new ArrayList<>());
        ScopedValue.where(DELIVERING, delivering).run(bean);
        PendingSend.pushes(delivering.held()).forEach(context::push);
    }

    @Override
    public void runListener(Runnable listener) {
        boolean isLeaked;
        try {
            listener.run();
        } finally {
            isLeaked = transactions.getTransactionStatus() != Status.STATUS_NO_TRANSACTION;
            if (isLeaked) {
                rollBack();
            }
        }
        if (isLeaked) {
            throw new IllegalStateException("the listener left a transaction open, which was rolled back");
        }
    }

    @SuppressWarnings("BanJNDI")
    private static void rollBack() {
        for (String name : List.of("java:jboss/TransactionManager", "java:appserver/TransactionManager")) {
            try {
                InitialContext.<TransactionManager>doLookup(name).rollback();
                return;
            } catch (NamingException e) {
                Provider.LOG.log(System.Logger.Level.DEBUG, "this server has no " + name, e);
            } catch (SystemException e) {
                throw new IllegalStateException("the transaction that a listener left open was not rolled back", e);
            }
        }
    }

    @Override
    public Optional<Joined> transaction() {
        return switch (transactions.getTransactionStatus()) {
            case Status.STATUS_NO_TRANSACTION, Status.STATUS_COMMITTED -> Optional.empty();
            case Status.STATUS_ACTIVE, Status.STATUS_MARKED_ROLLBACK -> Optional.of(new Current());
            default -> throw new StepFailedException("retry", "the transaction has timed out, or is ending."
                + " To send independently of it, call a REQUIRES_NEW method", true, false, null);
        };
    }

    private final class Current implements Joined {
        /** Holds a message with a delay or a time to live until it is known what is left of them. Later ones stay behind it. */
        @Override
        public void send(Push message) {
            dataSources.watchCaller();
            PendingSend sent = new PendingSend(message);
            if (DELIVERING.isBound() && transactions.getTransactionKey().equals(DELIVERING.get().transaction())) {
                Delivering delivering = DELIVERING.get();
                if (sent.isTimed() || !delivering.held().isEmpty()) {
                    delivering.held().add(sent);
                } else {
                    delivering.context().push(message);
                }
            } else if (transactions.getResource(Held.class) instanceof Held held && !held.messages.isEmpty()) {
                held.messages.add(sent);
            } else if (sent.isTimed() && !transactions.getRollbackOnly()) {
                Held held = new Held(sent);
                transactions.registerInterposedSynchronization(held);
                transactions.putResource(Held.class, held);
            } else {
                applyAtCommit(new Step().push(message));
            }
        }

        @Override
        public void acknowledge(Ack ack, Consumer<Boolean> ended) {
            try {
                transactions.registerInterposedSynchronization(new Ending(ended));
            } catch (RuntimeException e) {
                ended.accept(false);
                throw e;
            }
            dataSources.watchCaller();
            applyAtCommit(new Step().ack(ack));
        }
    }

    private void applyAtCommit(Step step) {
        if (!transactions.getRollbackOnly()) {
            beans().steps().applyAtCommit(step);
        }
    }

    /** The messages that a transaction holds until its commit begins. */
    private final class Held implements Synchronization {
        private final List<PendingSend> messages = new ArrayList<>();

        Held(PendingSend first) {
            messages.add(first);
        }

        @Override
        public void beforeCompletion() {
            List<Push> pushes = PendingSend.pushes(messages);
            messages.clear();
            pushes.forEach(push -> applyAtCommit(new Step().push(push)));
        }

        @Override
        public void afterCompletion(int status) {
            // nothing is left
        }
    }

    private record Ending(Consumer<Boolean> ended) implements Synchronization {
        @Override
        public void beforeCompletion() {
            // Lockstep applies the ack
        }

        @Override
        public void afterCompletion(int status) {
            ended.accept(status == Status.STATUS_COMMITTED);
        }
    }
}
