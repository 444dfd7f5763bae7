package dev.lockstep.client.internal.sharing;

import dev.lockstep.step.SmallSteps;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when a call for which several slots wait is sent beside those under way. It is a step with their acks, or carries their steps. If
 * the server is merely far away, no slot should wait for a second round trip. If it is busy, it should get few calls. Times are in
 * nanoseconds. It is not thread-safe.
 *
 * <p>For {@linkplain SharedCalls.Member#prefersOneCall some members}, two half calls take almost twice as long as a whole one. If their
 * jobs are much shorter than a call, all slots therefore share one.
 */
@NullMarked
public final class StepPace implements SharedCalls.Pace {
    /** The largest step that the server still commits together with others. */
    private static final int MAX_ACKS = SmallSteps.MAX_PARTS;
    /** About half of a pop's size limit, so that the step can pop a new message for each of its slots. */
    private static final long MAX_CHARACTERS = 500_000;
    private static final long GAP_FOR_EACH_SLOT = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long MAX_GAP = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long MAX_JOINING = TimeUnit.MILLISECONDS.toNanos(4);
    private static final long MAX_CONGESTION = TimeUnit.MILLISECONDS.toNanos(100);
    /** If even the fastest step takes longer than this, the server is far away or slow. */
    private static final long NEARBY_LATENCY = TimeUnit.MILLISECONDS.toNanos(8);

    /**
     * What the other slots do.
     *
     * @param calls how many steps are under way
     * @param inCalls how many slots wait for those steps
     * @param working how many slots have a job
     */
    record Others(int calls, int inCalls, int working) {
    }

    private final IntSupplier concurrency;
    private final IntSupplier engagedSlots;
    /** The duration of the fastest recent step; 0 before the first step. */
    private long fastest;
    /** The moving average of the time by which steps exceeded {@link #fastest}. */
    private long congestion;
    /** The same for steps that overlapped another. It distinguishes a slow server from a distant one, and decays while none overlap. */
    private long overlapDelay;
    /** The moving average of the jobs' durations. Each is capped at {@link #fastest}, so a rare long job changes little. */
    private long averageJob;
    /** The slots of the last step that have not finished another job yet. */
    private final Set<Thread> justServedSlots = new HashSet<>();
    private long lastEndAt = System.nanoTime();

    public StepPace(IntSupplier concurrency, IntSupplier engagedSlots) {
        this.concurrency = concurrency;
        this.engagedSlots = engagedSlots;
    }

    @Override
    public boolean isFull(SharedCalls.Call<?> call) {
        return isSharedByAll(call) ? call.members.size() >= concurrency.getAsInt() || call.characters >= MAX_CHARACTERS
            : isFull(call.members.size(), call.characters);
    }

    private boolean isSharedByAll(SharedCalls.Call<?> call) {
        return prefersOneStepForAll() && call.members.getFirst().prefersOneCall();
    }

    boolean prefersOneStepForAll() {
        boolean serverIsBottleneck = fastest < NEARBY_LATENCY || overlapDelay > fastest / 2;
        return concurrency.getAsInt() <= MAX_ACKS && serverIsBottleneck && averageJob < Math.min(fastest, NEARBY_LATENCY) / 3;
    }

    /** Half of the slots fill a step, so that the other half work while it is under way. */
    boolean isFull(int acks, long payloadCharacters) {
        return acks >= Math.min(MAX_ACKS, (concurrency.getAsInt() + 1) / 2) || payloadCharacters >= MAX_CHARACTERS;
    }

    @Override
    public void noteEnd(SharedCalls.Call<?> call, long took) {
        long now = System.nanoTime();
        noteCall(took, now - lastEndAt < took);
        lastEndAt = now;
        justServedSlots.clear();
        for (SharedCalls.Member member : call.members) {
            noteJob(member.jobTime());
            justServedSlots.add(member.thread());
        }
    }

    void noteJob(long took) {
        averageJob = (15 * averageJob + Math.min(took, fastest)) / 16;
    }

    /** @param overlapped whether another step has ended while this one was under way */
    void noteCall(long took, boolean overlapped) {
        long beyond = Math.min(took - fastest, MAX_CONGESTION);
        // the minimum rises slowly, in case the network's latency has grown
        fastest = fastest == 0 || beyond < 0 ? took : fastest + beyond / 1024;
        congestion = (7 * congestion + Math.min(took - fastest, MAX_CONGESTION)) / 8;
        overlapDelay = overlapped ? (3 * overlapDelay + Math.min(took - fastest, 2 * fastest)) / 4
            : overlapDelay - overlapDelay / 256;
    }

    @Override
    public long waitOf(SharedCalls.Call<?> call, int callsUnderWay, int membersUnderWay, long sinceLastStart) {
        long now = System.nanoTime();
        Others others = new Others(callsUnderWay, membersUnderWay, engagedSlots.getAsInt() - membersUnderWay - call.members.size());
        if (isSharedByAll(call)) {
            call.members.forEach(member -> justServedSlots.remove(member.thread()));
            // a call that a later one has passed waits for a lock
            boolean arePassed = now - lastEndAt < sinceLastStart;
            return waitOfStepForAll(arePassed ? new Others(0, others.inCalls(), others.working()) : others,
                justServedSlots.size(), now - call.firstJoinedAt, now - lastEndAt);
        }
        return waitOf(others, call.members.getFirst().jobTime(), now - call.firstJoinedAt, now - call.lastJoinedAt);
    }

    /**
     * A step that all slots share waits for the step in progress, unless that is overdue. It then waits briefly for the slots that have
     * just received their jobs, but never for those that were busy before.
     */
    long waitOfStepForAll(Others others, int justServed, long sinceFirstAck, long sinceLastEnd) {
        if (others.calls() > 0) {
            return 2 * fastest + congestion - sinceFirstAck;
        }
        return Math.min(justServed, others.working()) > 0 ? Math.min(MAX_GAP, fastest) - sinceLastEnd : 0;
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
