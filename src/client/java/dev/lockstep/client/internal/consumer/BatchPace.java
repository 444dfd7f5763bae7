package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.sharing.SharedCalls;
import dev.lockstep.internal.AckWindow;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Decides when a batch of acks is sent: at once, or else when the batch under way has ended. */
@NullMarked
final class BatchPace implements SharedCalls.Pace {
    /** After this time, another batch starts beside the one under way. */
    private static final long SLOW = TimeUnit.MILLISECONDS.toNanos(100);
    /** While this many batches are under way, another starts only when it is full. */
    private static final int MAX_SLOW = 4;

    @Override
    public boolean isFull(SharedCalls.Call<?> call) {
        return call.members.size() >= AckWindow.MAX_PER_CALL;
    }

    @Override
    public long waitOf(SharedCalls.Call<?> call, int callsUnderWay, int membersUnderWay, long sinceLastStart) {
        return callsUnderWay >= MAX_SLOW ? Long.MAX_VALUE : callsUnderWay == 0 ? 0 : SLOW - sinceLastStart;
    }
}
