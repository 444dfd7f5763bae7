package dev.lockstep.spring;

import dev.lockstep.spring.internal.transaction.PushContext;
import dev.lockstep.step.Push;
import dev.lockstep.step.Timer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Records the pushes and timers of the {@link LockstepTemplate} in tests with {@code lockstep.enabled=false} or {@link LockstepRecording}.
 * An entry appears immediately, and is removed if its transaction rolls back. The last {@value #MOST} entries are kept.
 *
 * <p>An entry that the database would reject with the server's default limits throws as in production. With
 * {@code lockstep.recording.strict=false}, it is recorded with a warning instead.
 */
@NullMarked
public final class RecordedPushes {
    static final int MOST = 10_000;

    private static final Log LOG = LogFactory.getLog(RecordedPushes.class);

    private final PayloadConverter payloads;
    private final boolean hasTransactions;
    private final boolean isStrict;
    private String lastWarning = "";
    private final Deque<Recorded> pushes = new ArrayDeque<>();

    private final class Recorded implements TransactionSynchronization {
        private final Object operation;
        private boolean hasSucceeded;

        Recorded(Object operation) {
            this.operation = operation;
        }

        /** A method that has joined a finished transaction gets this call, and then an unknown status. */
        @Override
        public void afterCommit() {
            hasSucceeded = true;
        }

        @Override
        public void afterCompletion(int status) {
            if (status != STATUS_COMMITTED && !hasSucceeded) {
                synchronized (RecordedPushes.this) {
                    pushes.removeLastOccurrence(this);
                }
            }
        }
    }

    /** The database would have aborted the transaction, and only a rollback to a savepoint undoes that. */
    private static final class Aborted implements TransactionSynchronization {
        private boolean isUndone;

        @Override
        public void savepointRollback(Object savepoint) {
            isUndone = true;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            if (!isUndone) {
                throw new UnexpectedRollbackException("nothing was committed: a push or a timer was refused, and its exception was caught");
            }
        }
    }

    RecordedPushes(PayloadConverter payloads, boolean hasTransactions, boolean isStrict) {
        this.payloads = payloads;
        this.hasTransactions = hasTransactions;
        this.isStrict = isStrict;
    }

    /** The pushes to a queue, in their order. */
    public synchronized List<Push> to(String queue) {
        return all(Push.class).filter(message -> message.queue().equals(queue)).toList();
    }

    private <T> Stream<T> all(Class<T> kind) {
        return pushes.stream().map(one -> one.operation).filter(kind::isInstance).map(kind::cast);
    }

    /** Returns the payloads that were pushed to a queue, as a listener would get them. */
    public <T> List<T> payloads(String queue, Class<T> type) {
        return to(queue).stream().map(message -> read(message, type)).toList();
    }

    private <T> T read(Push message, Class<T> type) {
        try {
            return type.cast(Objects.requireNonNull(payloads.read(message.payload().text(), type), "it is null"));
        } catch (Exception e) {
            throw new IllegalArgumentException("the payload cannot be read as " + type.getName() + ": " + e.getMessage(), e);
        }
    }

    /** The timers of a queue that are set, and neither replaced nor cancelled. None of them fires. */
    public synchronized List<Timer.Schedule> timers(String queue) {
        Map<String, Timer> last = new LinkedHashMap<>();
        all(Timer.class).filter(timer -> timer.queue().equals(queue)).forEach(timer -> last.put(timer.timerKey(), timer));
        return last.values().stream().filter(Timer.Schedule.class::isInstance).map(Timer.Schedule.class::cast).toList();
    }

    /** Clears all pushes and timers. Tests that share an application context share its pushes too. */
    public synchronized void clear() {
        pushes.clear();
        lastWarning = "";
    }

    /** A push that would fail in production fails here too. But a slice without a transaction manager cannot have a transaction. */
    boolean lacksTransaction() {
        return hasTransactions && !PushContext.followsWritableTransaction()
            && !(TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive());
    }

    synchronized void add(Push message) {
        addAll(List.of(message));
    }

    synchronized void addAll(List<Push> messages) {
        messages.forEach(message -> check(message.queue(), () -> PushLimits.check(message)));
        messages.subList(Math.max(0, messages.size() - MOST), messages.size()).forEach(message -> keep(new Recorded(message)));
    }

    /** Returns false if there is no timer to cancel. */
    synchronized boolean add(Timer timer) {
        check(timer.queue(), () -> PushLimits.check(timer));
        boolean isFound = timer instanceof Timer.Schedule
            || timers(timer.queue()).stream().anyMatch(set -> set.timerKey().equals(timer.timerKey()));
        keep(new Recorded(timer));
        return isFound;
    }

    private void check(String queue, Runnable limits) {
        try {
            limits.run();
        } catch (RuntimeException e) {
            if (isStrict) {
                if (e instanceof DataAccessException && TransactionSynchronizationManager.isSynchronizationActive()) {
                    TransactionSynchronizationManager.registerSynchronization(new Aborted());
                }
                throw e;
            }
            String warning = ("The database would refuse this push or timer for the queue " + queue + ": " + e.getMessage())
                .replaceAll("[\\p{Cntrl}\\v]+", " ");
            if (!warning.equals(lastWarning)) {
                LOG.warn(warning);
            }
            lastWarning = warning;
        }
    }

    private void keep(Recorded recorded) {
        if (pushes.size() == MOST) {
            pushes.removeFirst();
        }
        pushes.addLast(recorded);
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(recorded);
        }
    }
}
