package dev.lockstep.spring;

import dev.lockstep.step.Push;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * What the {@link LockstepTemplate} would have pushed, with {@code lockstep.enabled=false} or {@link LockstepRecording}. A push is here at
 * once, and is gone if its transaction rolls back. The last {@value #MOST} are kept.
 */
@NullMarked
public final class RecordedPushes {
    static final int MOST = 10_000;

    private final PayloadConverter payloads;
    private final boolean hasTransactions;
    private final Deque<Recorded> pushes = new ArrayDeque<>();

    private final class Recorded implements TransactionSynchronization {
        private final Push message;

        Recorded(Push message) {
            this.message = message;
        }

        @Override
        public void afterCompletion(int status) {
            if (status != STATUS_COMMITTED) {
                synchronized (RecordedPushes.this) {
                    pushes.removeLastOccurrence(this);
                }
            }
        }
    }

    RecordedPushes(PayloadConverter payloads, boolean hasTransactions) {
        this.payloads = payloads;
        this.hasTransactions = hasTransactions;
    }

    /** The pushes to a queue, in their order. */
    public synchronized List<Push> to(String queue) {
        return pushes.stream().map(one -> one.message).filter(message -> message.queue().equals(queue)).toList();
    }

    /** Their payloads, as a listener would get them. */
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

    /** Forgets all pushes. Tests that share an application share its pushes too. */
    public synchronized void clear() {
        pushes.clear();
    }

    /** A push that would fail in production fails here too. But a slice without a transaction manager cannot have a transaction. */
    boolean lacksTransaction() {
        return hasTransactions && !(TransactionSynchronizationManager.isActualTransactionActive()
            && TransactionSynchronizationManager.isSynchronizationActive());
    }

    synchronized void add(Push message) {
        Recorded recorded = new Recorded(message);
        if (pushes.size() == MOST) {
            pushes.removeFirst();
        }
        pushes.addLast(recorded);
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(recorded);
        }
    }
}
