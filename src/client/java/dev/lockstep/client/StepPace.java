package dev.lockstep.client;

import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when a shared step is sent beside those under way. If the server is merely far away, no slot should wait for a second round trip.
 * If it is busy, it should get few calls. Times are in nanoseconds. It is not thread-safe.
 */
@NullMarked
final class StepPace implements SharedCalls.Pace {
    /** The largest step that the server still commits together with others. */
    private static final int MAX_ACKS = 40;
    /** About half of a pop's size limit, so that the step can pop a new message for each of its slots. */
    private static final long MAX_CHARACTERS = 500_000;
    private static final long GAP_FOR_EACH_SLOT = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long MAX_GAP = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long MAX_JOINING = TimeUnit.MILLISECONDS.toNanos(4);
    private static final long MAX_CONGESTION = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * What the other slots do.
     *
     * @param calls how many steps are under way
     * @param inCalls how many slots wait for those steps
     * @param working how many slots have a job
     */
    record Others(int calls, int inCalls, int working) {
    }

    private final int concurrency;
    private final IntSupplier engagedSlots;
    /** The duration of the fastest recent step; 0 before the first step. */
    private long fastest;
    /** The moving average of the time by which steps exceeded {@link #fastest}. */
    private long congestion;

    StepPace(int concurrency, IntSupplier engagedSlots) {
        this.concurrency = concurrency;
        this.engagedSlots = engagedSlots;
    }

    @Override
    public boolean isFull(SharedCalls.Call call) {
        return call.acks >= BatchPace.MAX_ACKS || isFull(call.members.size(), call.characters);
    }

    /** Half of the slots fill a step, so that the other half work while it is under way. */
    boolean isFull(int acks, long payloadCharacters) {
        return acks >= Math.min(MAX_ACKS, (concurrency + 1) / 2) || payloadCharacters >= MAX_CHARACTERS;
    }

    @Override
    public void noteCall(long took) {
        long beyond = Math.min(took - fastest, MAX_CONGESTION);
        // the minimum rises slowly, in case the network's latency has grown
        fastest = fastest == 0 || beyond < 0 ? took : fastest + beyond / 1024;
        congestion = (7 * congestion + Math.min(took - fastest, MAX_CONGESTION)) / 8;
    }

    @Override
    public long waitOf(SharedCalls.Call call, int callsUnderWay, int membersUnderWay, long sinceLastStart) {
        long now = System.nanoTime();
        Others others = new Others(callsUnderWay, membersUnderWay, engagedSlots.getAsInt() - membersUnderWay - call.members.size());
        return waitOf(others, call.firstJoinedAt - call.members.get(0).begunAt, now - call.firstJoinedAt, now - call.lastJoinedAt);
    }

    /**
     * Returns how much longer a step must wait, or 0 or less to send it now. It waits while slots keep joining it. If calls hold the slots
     * up more than their jobs do, it also waits as long as it would probably wait in the server.
     *
     * @param job how long the job of its first slot took. Slots with long jobs drift apart, and would wait again at each ack
     */
    long waitOf(Others others, long job, long sinceFirstAck, long sinceLastAck) {
        if (others.calls() == 0 || others.calls() == 1 && others.working() <= 0) {
            return 0;
        }
        long joining = Math.min(MAX_JOINING - sinceFirstAck, Math.min(MAX_GAP, others.working() * GAP_FOR_EACH_SLOT) - sinceLastAck);
        return others.working() > others.inCalls() ? joining : Math.max(joining, congestion - job - sinceFirstAck);
    }
}
