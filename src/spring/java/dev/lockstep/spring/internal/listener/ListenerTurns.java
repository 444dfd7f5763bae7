package dev.lockstep.spring.internal.listener;

import dev.lockstep.client.Transactor;
import dev.lockstep.client.internal.PoolTurn;
import dev.lockstep.internal.SlotTurns;
import dev.lockstep.spring.LockstepListener;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;

/** Lets the threads of listeners wait for their {@link SlotTurns}, and logs who keeps them waiting. */
@NullMarked
public final class ListenerTurns {
    private static final Log LOG = LogFactory.getLog(LockstepListener.class);
    /** A JMS container reports no stop, so a waiting thread has to look for it. */
    private static final long LOOK_MILLIS = 50;
    /** For all listeners together. */
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final SlotTurns line = new SlotTurns(System::nanoTime);
    private final AtomicLong nextWarningAt = new AtomicLong(System.nanoTime());

    private record TakingTurns(Transactor transactions, PoolTurn.Source turns) implements Transactor, PoolTurn.Source {
        @Override
        public void transact(Work work) throws Exception {
            transactions.transact(work);
        }

        @Override
        public PoolTurn ask() {
            return turns.ask();
        }
    }

    void setLimit(int turns, int mostKept) {
        line.setLimit(turns, mostKept);
    }

    /** Call this once for each listener. */
    public PoolTurn.Source of(String listener) {
        SlotTurns.Bean slots = line.newBean(listener, "");
        return () -> {
            Asked asked = new Asked(slots);
            asked.turn.ask();
            return asked;
        };
    }

    /** Returns the same transactions, for which the listener's consumer then takes turns. */
    public Transactor around(String listener, Transactor transactions) {
        return new TakingTurns(transactions, of(listener));
    }

    public String holders() {
        return line.holders();
    }

    private void warnOfWait(String listener, Duration waited) {
        long now = System.nanoTime();
        long due = nextWarningAt.get();
        if (now - due >= 0 && nextWarningAt.compareAndSet(due, now + BETWEEN_WARNINGS.toNanos())) {
            LOG.warn("The listener " + listener + " has waited for a turn at the connection pool for " + waited.toSeconds()
                + " seconds. The turns are held by " + holders() + ". Give what they wait for a timeout, run long jobs in regular mode,"
                + " or raise spring.datasource.hikari.maximum-pool-size");
        }
    }

    private final class Asked implements PoolTurn {
        private final CountDownLatch begun = new CountDownLatch(1);
        private final String listener;
        private final SlotTurns.Turn turn;

        Asked(SlotTurns.Bean slots) {
            this.listener = slots.name();
            this.turn = slots.newTurn(begun::countDown);
        }

        @Override
        public boolean hasBegun() {
            return begun.getCount() == 0;
        }

        @Override
        public boolean await(BooleanSupplier goesOn) {
            long start = System.nanoTime();
            boolean wasInterrupted = false;
            while (!hasBegun() && goesOn.getAsBoolean()) {
                try {
                    if (!begun.await(LOOK_MILLIS, TimeUnit.MILLISECONDS) && System.nanoTime() - start >= SlotTurns.LONG_WAIT.toNanos()) {
                        warnOfWait(listener, Duration.ofNanos(System.nanoTime() - start));
                    }
                } catch (InterruptedException _) {
                    wasInterrupted = true;
                }
            }
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
            return hasBegun() && goesOn.getAsBoolean();
        }

        @Override
        public void close() {
            turn.cancel();
        }
    }
}
