package dev.lockstep.platform.batch;

import dev.lockstep.platform.contention.BatchTurn;
import java.util.List;
import java.util.Optional;

/** Tells which calls share a batch. */
public final class Batches {
    private Batches() {
    }

    /** Whether all these calls fit one batch without a weight limit. */
    @SafeVarargs
    public static <C extends BatchedCall> boolean canShare(C... calls) {
        return canShare(Integer.MAX_VALUE, calls);
    }

    /** Whether all these calls fit one batch whose weights may add up to the limit. */
    @SafeVarargs
    public static <C extends BatchedCall> boolean canShare(int maxWeight, C... calls) {
        return first(new Lanes(), maxWeight, List.of(calls)).size() == calls.length;
    }

    /** Whether a batch with the second call may begin while the first one is in a batch that runs. */
    public static <C extends BatchedCall> boolean canRunAtOnce(C running, C next) {
        CallQueue<C, Object> queue = new CallQueue<>(new Lanes(2, 2, 32), Integer.MAX_VALUE);
        PendingCall<C, Object> first = new PendingCall<>(running, running.locks(), BatchTurn.ANY);
        queue.add(first);
        queue.begin(first);
        PendingCall<C, Object> second = new PendingCall<>(next, next.locks(), BatchTurn.ANY);
        queue.add(second);
        return leads(second);
    }

    /** The first batch of calls that wait. */
    static <C extends BatchedCall> List<C> first(Lanes lanes, int maxWeight, List<C> calls) {
        CallQueue<C, Object> queue = new CallQueue<>(lanes, maxWeight);
        List<PendingCall<C, Object>> pending = calls.stream()
            .map(call -> new PendingCall<C, Object>(call, call.locks(), BatchTurn.ANY)).toList();
        pending.forEach(queue::add);
        return queue.begin(pending.get(0)).stream().map(PendingCall::call).toList();
    }

    /** Answers the call, so that the question does not wait. */
    static boolean leads(PendingCall<?, Object> call) {
        call.complete(Optional.empty());
        return call.awaitLead();
    }
}
