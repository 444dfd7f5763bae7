package dev.lockstep.platform.json;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The memory that calls need for their bodies and for the messages that they return. All calls share half of the heap. A body or a message
 * needs some four times its length, and a body more for every value that is opened: a short text can hold many values. What is small is
 * not counted.
 */
public final class CallMemory {
    /** Values that need one unit of memory, with all that the call makes of them. */
    static final int VALUES_PER_UNIT = 4096;
    private static final int UNIT = 1024 * 1024;
    private static final int BYTES_PER_UNIT = UNIT / 4;
    /** Fewer bytes than these need no memory of the budget. */
    public static final int UNCOUNTED = BYTES_PER_UNIT;
    private static final int HEAP_PER_COSTLY_TEXT = 16;
    /** Enough for a full page of a list and the largest message behind it. */
    private static final long MOST_STORED = Runtime.getRuntime().maxMemory() / 8;
    /** Every waiting call holds a thread that others need. */
    static final int MOST_WAITING = 8;
    private static final long WAIT_MILLIS = 10_000;
    /** Shorter, because a pop has locked cursors when it knows what it will read. */
    static final long WAIT_MILLIS_FOR_MESSAGES = 1_000;

    static final CallMemory SHARED = new CallMemory((int) (Runtime.getRuntime().maxMemory() / 2 / UNIT));
    /** What the call on this thread has taken. */
    private static final ThreadLocal<int[]> TAKEN = new ThreadLocal<>();

    final int all;
    private final Units units;

    /** The free units. They are negative while somebody owes memory. */
    private static final class Units extends Semaphore {
        private static final long serialVersionUID = 1;

        Units(int all) {
            super(all, true);
        }

        void owe(int wanted) {
            reducePermits(wanted);
        }
    }

    CallMemory(int units) {
        this.all = units;
        this.units = new Units(units);
    }

    /**
     * Takes memory for a body that this thread is about to read; waits if others use it. To be followed by {@link #release}.
     *
     * @throws Refusal {@code overloaded} if it takes too long, or too many others wait
     */
    public static void take(long length) {
        TAKEN.set(new int[] {take(length, WAIT_MILLIS, "bodies")});
    }

    /** As {@link #take}, for messages that this thread is about to read from the database, besides the body that it may have. */
    public static void takeForMessages(long length) {
        hold(take(length, WAIT_MILLIS_FOR_MESSAGES, "messages"));
    }

    /** The same if the memory is free at once, for a transaction that other calls share. */
    public static boolean tryTakeForMessages(long length) {
        int wanted = SHARED.unitsFor(length);
        if (wanted == 0) {
            return true;
        }
        boolean isTaken = SHARED.take(wanted, 0);
        if (isTaken) {
            hold(wanted);
        }
        return isTaken;
    }

    private static void hold(int taken) {
        if (TAKEN.get() == null) {
            TAKEN.set(new int[1]);
        }
        TAKEN.get()[0] += taken;
    }

    /**
     * As {@link #takeForMessages}, for stored text that may be wide or encrypted, and so needs twice as much.
     *
     * @throws LimitRefusal {@code too_large} if the heap could not hold it even alone
     */
    public static void takeForStored(long length) {
        if (length > MOST_STORED) {
            throw new LimitRefusal(ErrorCode.TOO_LARGE, "the call reads " + length + " bytes, and this server has memory for "
                + MOST_STORED + "; ask for less, or give the server a larger heap");
        }
        if (length >= UNCOUNTED) {
            takeMore(SHARED.unitsFor(2 * length), "messages");
        }
    }

    /**
     * Makes the call on this thread, if there is one, hold twice the usual memory for a text of its body.
     *
     * @param why what makes the text need more
     */
    public static void takeTwice(long length, String why) {
        if (length < UNCOUNTED || !isCounting()) {
            return;
        }
        long most = Runtime.getRuntime().maxMemory() / HEAP_PER_COSTLY_TEXT;
        if (length > most) {
            throw new LimitRefusal(ErrorCode.TOO_LARGE, "this server has memory for " + most + " bytes of text that " + why);
        }
        takeMore(SHARED.unitsFor(2 * length) - TAKEN.get()[0], "bodies");
    }

    /** Whether this thread works on a call that has a body, and so will release what it takes. */
    public static boolean isCounting() {
        return TAKEN.get() != null;
    }

    /** A call that holds memory goes before those that wait, because they may wait for what it holds. */
    private static void takeMore(int units, String what) {
        int held = isCounting() ? TAKEN.get()[0] : 0;
        int wanted = Math.min(units, SHARED.all - held);
        if (wanted > 0) {
            if (!(held > 0 && SHARED.units.tryAcquire(wanted)) && !SHARED.take(wanted, WAIT_MILLIS_FOR_MESSAGES)) {
                throw overloaded(what);
            }
            TAKEN.set(new int[] {held + wanted});
        }
    }

    private static int take(long length, long waitMillis, String what) {
        int wanted = SHARED.unitsFor(length);
        if (wanted > 0 && !SHARED.take(wanted, waitMillis)) {
            throw overloaded(what);
        }
        return wanted;
    }

    /** Takes memory for the next values of the body that this thread parses. Other threads have no call to refuse. */
    static void takeForValues() {
        int[] taken = TAKEN.get();
        if (taken == null) {
            return;
        }
        if (taken[0] >= SHARED.all) {
            throw new LimitRefusal(ErrorCode.TOO_LARGE, "the body needs more memory than this server has; send it in several calls");
        }
        if (!SHARED.units.tryAcquire()) {
            throw overloaded("bodies");
        }
        taken[0]++;
    }

    /** Releases the memory that this thread's call has taken, if any. */
    public static void release() {
        int[] taken = TAKEN.get();
        if (taken != null) {
            TAKEN.remove();
            SHARED.give(taken[0]);
        }
    }

    private static Refusal overloaded(String what) {
        return new Refusal(ErrorCode.OVERLOADED, "too many large " + what + " are in the server's memory; try again");
    }

    /** A body that needs more than all memory gets everything, and is processed alone. */
    int unitsFor(long length) {
        return (int) Math.min(length / BYTES_PER_UNIT, all);
    }

    boolean take(int wanted, long waitMillis) {
        return await(wanted, waiting() < MOST_WAITING ? waitMillis : 0);
    }

    /** For work that cannot be refused. After a wait in vain it takes the memory anyway, and others get none until that is repaid. */
    void takeOrOwe(int wanted, long waitMillis) {
        if (!await(wanted, waitMillis)) {
            units.owe(wanted);
        }
    }

    private boolean await(int wanted, long waitMillis) {
        try {
            return units.tryAcquire(wanted, waitMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void give(int taken) {
        units.release(taken);
    }

    int waiting() {
        return units.getQueueLength();
    }
}
