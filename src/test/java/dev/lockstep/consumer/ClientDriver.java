package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.consumer.job.Job;
import dev.lockstep.consumer.job.JobContext;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.queues.Queues;
import dev.lockstep.step.Step;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/** The Java client, with a {@code DataSource} or with a handler that returns steps. */
final class ClientDriver implements RemoteDriver, AutoCloseable {
    private final LockstepClient client = new LockstepClient(server());
    private final AdjustablePool pool = new AdjustablePool();

    @Override
    public List<Variant> variants() {
        Variant regular = Variant.of(Trait.STOP_SIGNAL);
        Variant plain = regular.with(Trait.TRANSACTIONAL, Trait.RESULTS);
        Variant lists = plain.with(Trait.LISTS);
        List<Variant> all = new ArrayList<>(Variant.onBothQueues(regular, plain, plain.with(Trait.PREFETCH, Trait.UNUSED_LIST_OPTION),
            lists, lists.with(Trait.PREFETCH), regular.with(Trait.TIMEOUT), plain.with(Trait.PREFETCH, Trait.TIMEOUT),
            lists.with(Trait.TIMEOUT)));
        Variant batching = regular.with(Trait.PREFETCH, Trait.BATCH_ACKS);
        all.addAll(List.of(regular.with(Trait.UNSHARED_ACKS), batching, batching.with(Trait.TIMEOUT)));
        Variant runs = regular.with(Trait.PREFETCH, Trait.ORDERED, Trait.MESSAGES_PER_ACK);
        all.addAll(List.of(runs, runs.with(Trait.TIMEOUT)));
        all.addAll(Variant.onBothQueues(regular.with(Trait.PREFETCH), regular.with(Trait.PREFETCH, Trait.TIMEOUT)));
        all.addAll(Variant.onBothQueues(regular.with(Trait.LISTS), regular.with(Trait.LISTS, Trait.TIMEOUT)));
        return all;
    }

    /** Variants that differ little from another one run on one kind of queue. */
    @Override
    public boolean isRepetition(Variant variant) {
        boolean isOrdered = variant.has(Trait.ORDERED);
        return variant.has(Trait.TRANSACTIONAL) && !variant.has(Trait.TIMEOUT)
            && (variant.has(Trait.LISTS) ? variant.has(Trait.PREFETCH) != isOrdered : !variant.has(Trait.PREFETCH) && !isOrdered);
    }

    @Override
    public AutoCloseable start(Variant variant, Settings settings) {
        return start(variant, settings, client);
    }

    @Override
    public AutoCloseable start(Variant variant, Settings settings, LockstepClient through) {
        LockstepClient chosen = variant.has(Trait.TIMEOUT) ? through.handlerTimeout(TIMEOUT) : through;
        if (variant.returnsStepForList()) {
            return chosen.consumeLists(settings.subscription(variant), (messages, delivery) -> {
                Step step = new Step();
                Job.runAll(messages.stream().map(one -> one.as(String.class)).toList(),
                    new Call(pool, client.queues(), delivery, Optional.of(step)));
                return step;
            });
        }
        if (variant.has(Trait.LISTS)) {
            return chosen.consumeLists(settings.subscription(variant), pool, (messages, transaction) ->
                Job.runAll(messages.stream().map(one -> one.as(String.class)).toList(), new Call(pool, client.queues(), transaction)));
        }
        if (variant.has(Trait.TRANSACTIONAL)) {
            return chosen.consume(settings.subscription(variant), pool,
                (message, transaction) -> Job.run(message.as(String.class), new Call(pool, client.queues(), transaction)));
        }
        return chosen.consume(settings.subscription(variant), (message, delivery) -> {
            Job.run(message.as(String.class), new Call(pool, client.queues(), delivery));
            return null;
        });
    }

    @Override
    public void stopAndInterrupt(AutoCloseable consumer) throws Exception {
        Thread.currentThread().interrupt();
        consumer.close();
        Thread.interrupted();
    }

    @Override
    public void connectionTimeout(Duration limit) {
        pool.setConnectionTimeout(limit.toMillis());
    }

    @Override
    public void assertPoolIsIdle() {
        assertEquals(0, pool.busyConnections(), "busy connections");
    }

    @Override
    public void close() {
        pool.close();
    }

    private record Call(DataSource pool, Queues queues, Record context, Optional<Step> step) implements JobContext {
        Call(DataSource pool, Queues queues, Record context) {
            this(pool, queues, context, Optional.empty());
        }

        @Override
        public boolean isStopRequested() {
            return context instanceof Delivery delivery ? delivery.isStopRequested() : ((Transaction) context).isStopRequested();
        }

        @Override
        public boolean isLeaseLost() {
            return ((Delivery) context).isLeaseLost();
        }

        @Override
        public int attempt() {
            return context instanceof Delivery delivery ? delivery.attempt() : ((Transaction) context).attempt();
        }

        @Override
        public boolean isTransactional() {
            return context instanceof Transaction;
        }

        @Override
        public void withConnection(SqlWork work) throws SQLException {
            if (context instanceof Transaction transaction) {
                work.run(transaction.connection());
            } else {
                inNewTransaction(work);
            }
        }

        @Override
        public void inOwnTransaction(SqlWork first, Callable<?> rest) throws Exception {
            try (Connection other = pool.getConnection()) {
                other.setAutoCommit(false);
                first.run(other);
                rest.call();
                other.commit();
            }
        }

        @Override
        public void inNewTransaction(SqlWork work) throws SQLException {
            try (Connection other = pool.getConnection()) {
                work.run(other);
            }
        }
    }
}
