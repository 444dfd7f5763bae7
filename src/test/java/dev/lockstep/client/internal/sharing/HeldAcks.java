package dev.lockstep.client.internal.sharing;

import dev.lockstep.client.Consumer;
import java.util.concurrent.TimeUnit;
import org.springframework.test.util.ReflectionTestUtils;

/** Holds a consumer's first call until it has a given number of acks, however slow the machine is. Later calls have their usual pace. */
public final class HeldAcks implements SharedCalls.Pace {
    private final int acks;
    private SharedCalls.Pace usual;
    private volatile boolean isReleased;

    public HeldAcks(int acks) {
        this.acks = acks;
    }

    /** Call this before the consumer gets a job. */
    public void install(Consumer consumer, boolean batchAcks) {
        Object completer = ReflectionTestUtils.getField(ReflectionTestUtils.getField(consumer, "loops"), "completer");
        Object calls = ReflectionTestUtils.getField(completer, batchAcks ? "successes" : "steps");
        usual = (SharedCalls.Pace) ReflectionTestUtils.getField(calls, "pace");
        ReflectionTestUtils.setField(calls, "pace", this);
    }

    public boolean isReleased() {
        return isReleased;
    }

    /** Lets the consumer of a failed test stop. */
    public void release() {
        isReleased = true;
    }

    @Override
    public boolean isFull(SharedCalls.Call<?> call) {
        if (isReleased) {
            return usual.isFull(call);
        }
        if (call.members.size() == acks) {
            release();
        }
        return isReleased;
    }

    @Override
    public long waitOf(SharedCalls.Call<?> call, int callsUnderWay, int membersUnderWay, long sinceLastStart) {
        return isReleased ? usual.waitOf(call, callsUnderWay, membersUnderWay, sinceLastStart) : TimeUnit.SECONDS.toNanos(1);
    }

    @Override
    public void noteEnd(SharedCalls.Call<?> call, long took) {
        usual.noteEnd(call, took);
    }
}
