package dev.lockstep.platform.batch;

import dev.lockstep.internal.TransactionStarts;
import dev.lockstep.platform.contention.BatchTurn;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.DatabaseFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Commits calls of concurrent threads in batches. If a {@linkplain Lanes lane} is free, the caller commits what is queued so far. Calls
 * that arrive meanwhile form the next batches. There is no timer, so a single call is as fast as without batching.
 *
 * <p>A call that its batch cannot answer is retried by its caller in a transaction of its own. The same happens to every call of a batch
 * that failed for a reason that one of them may have caused.
 *
 * @param <C> the call
 * @param <R> its result
 */
public final class BatchCommitter<C extends BatchedCall, R> {
    /** The most calls in a batch. */
    public static final int MAX_CALLS = CallQueue.MAX_CALLS;
    /** Calls of different kinds use different queues, so they rarely wait for each other. */
    private static final int QUEUES = 16;

    private final Function<List<C>, List<Optional<R>>> commit;
    private final Lanes lanes;
    private final boolean hasOneLane;
    private final Runnable yieldThread;
    private final List<CallQueue<C, R>> queues;

    /**
     * @param commit commits a batch in one transaction and returns a result for each call, in order; an empty result means that the
     *     call needs a transaction of its own
     */
    public BatchCommitter(Function<List<C>, List<Optional<R>>> commit, Lanes lanes) {
        this(commit, lanes, Integer.MAX_VALUE);
    }

    /** @param maxWeight the most that the weights of a batch's calls add up to */
    public BatchCommitter(Function<List<C>, List<Optional<R>>> commit, Lanes lanes, int maxWeight) {
        this(commit, lanes, maxWeight, Thread::yield);
    }

    /** @param yieldThread lets other threads run */
    BatchCommitter(Function<List<C>, List<Optional<R>>> commit, Lanes lanes, int maxWeight, Runnable yieldThread) {
        this.commit = commit;
        this.lanes = lanes;
        this.hasOneLane = lanes.most() == 1;
        this.queues = Stream.generate(() -> new CallQueue<C, R>(lanes, maxWeight)).limit(QUEUES).toList();
        this.yieldThread = yieldThread;
    }

    /**
     * Commits the call in a batch and returns its result. Empty if the call needs a transaction of its own; then nothing of it is
     * written.
     *
     * @throws IllegalStateException if the thread has a transaction. The batch would join it, and confirm calls that are not committed
     */
    public Optional<R> commit(C call) {
        if (lanes.isInTransaction()) {
            throw new IllegalStateException("this thread has an open transaction, so it cannot take part in a batch");
        }
        if (LockWait.hasMetLock()) {
            return Optional.empty();
        }
        CallQueue<C, R> queue = queues.get(Math.floorMod(call.kind().hashCode(), QUEUES));
        PendingCall<C, R> own =
            new PendingCall<>(call, hasOneLane ? List.of() : call.locks(), LockWait.awaitBatchTurn(List.of(queue, call.kind())));
        queue.add(own);
        own.turn().begin();
        if (own.awaitLead()) {
            lead(queue, own);
        }
        Optional<R> result = own.result();
        if (result.isPresent()) {
            LockWait.keepThread();
        }
        return result;
    }

    /** How many calls wait for the next batch. */
    int waiting() {
        return queues.stream().mapToInt(CallQueue::size).sum();
    }

    /** Whether a batch is running. */
    boolean isRunning() {
        return queues.stream().anyMatch(CallQueue::isRunning);
    }

    /** An interrupt is meant for this thread's own call, not for the other calls of the batch, so it is restored afterwards. */
    private void lead(CallQueue<C, R> queue, PendingCall<C, R> own) {
        boolean interrupted = Thread.interrupted();
        try {
            awaitMoreCalls(queue);
            List<PendingCall<C, R>> batch = queue.begin(own);
            try {
                run(queue, batch);
            } finally {
                queue.end(batch);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Under concurrent load, yields as long as that brings more calls: on a busy processor their threads are ready to run. */
    private void awaitMoreCalls(CallQueue<C, R> queue) {
        int before = 0;
        int now = queue.size();
        while (queue.isWorthWaiting() && before < now && now < MAX_CALLS) {
            before = now;
            yieldThread.run();
            now = queue.size();
        }
    }

    /** A call that would overtake an older one gets its own transaction, which waits for the older call. */
    private List<PendingCall<C, R>> inTurn(List<PendingCall<C, R>> selected) {
        List<PendingCall<C, R>> batch = new ArrayList<>();
        List<BatchTurn> turns = new ArrayList<>();
        for (PendingCall<C, R> call : selected) {
            if (call.turn().mayCommitAfter(turns)) {
                batch.add(call);
                turns.add(call.turn());
            } else {
                call.complete(Optional.empty());
            }
        }
        return batch;
    }

    private void run(CallQueue<C, R> queue, List<PendingCall<C, R>> selected) {
        List<PendingCall<C, R>> batch = selected;
        try {
            batch = inTurn(selected);
            List<C> calls = batch.stream().map(PendingCall::call).toList();
            // the interrupt of a handler that leads the batch must not roll back the calls of others
            List<Optional<R>> results = calls.isEmpty() ? List.of() : TransactionStarts.hide(() -> commit.apply(calls));
            for (int i = 0; i < results.size(); i++) {
                batch.get(i).complete(results.get(i));
            }
        } catch (RuntimeException e) {
            boolean retryAlone = mayBeCausedByOneCall(DatabaseFailure.of(e), batch.size());
            batch.forEach(retryAlone ? call -> call.complete(Optional.empty()) : call -> call.fail(e));
            if (DatabaseFailure.of(e) == DatabaseFailure.LOCKED) {
                queue.dismissConflicting(batch);
            }
        } finally {
            batch.forEach(PendingCall::failIfNotDone);
        }
    }

    private static boolean mayBeCausedByOneCall(DatabaseFailure failure, int calls) {
        return switch (failure) {
            case NONE, CONTENTION, LOCKED -> true;
            case DEADLINE, MEMORY_EXHAUSTED -> calls > 1;
            default -> false;
        };
    }
}
