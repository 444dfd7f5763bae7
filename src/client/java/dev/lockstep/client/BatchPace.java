package dev.lockstep.client;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Decides when a batch of acks is sent. No slot waits for it, so a busy consumer makes few calls. */
@NullMarked
final class BatchPace implements SharedCalls.Pace {
    static final int MAX_ACKS = 250;
    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(20);
    /** After this time, another batch starts beside the one under way. */
    private static final long SLOW = TimeUnit.MILLISECONDS.toNanos(100);
    /** While this many batches are under way, another starts only when it is full. */
    private static final int MAX_SLOW = 4;

    @Override
    public boolean isFull(SharedCalls.Call call) {
        return call.acks >= MAX_ACKS;
    }

    @Override
    public long waitOf(SharedCalls.Call call, int callsUnderWay, int membersUnderWay, long sinceLastStart) {
        return callsUnderWay >= MAX_SLOW ? Long.MAX_VALUE : (callsUnderWay == 0 ? INTERVAL : SLOW) - sinceLastStart;
    }
}
