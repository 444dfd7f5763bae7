package dev.lockstep.platform.json;

import org.jspecify.annotations.NullMarked;

/**
 * The bytes that handlers hold in <em>runs</em>: several messages that were claimed together. A run only saves round trips, so nobody waits
 * for this memory. It is not a part of {@link CallMemory}, so the runs of a hung handler keep no call and no large message waiting.
 */
@NullMarked
public final class RunMemory {
    /** A message needs some four times its length, so this is an eighth of the heap. */
    public static final RunMemory OF_NODE = new RunMemory(Runtime.getRuntime().maxMemory() / 32);

    private final long all;
    private long taken;

    RunMemory(long all) {
        this.all = all;
    }

    /** Takes the bytes if they are free. */
    public synchronized boolean take(long bytes) {
        if (taken + bytes > all) {
            return false;
        }
        taken += bytes;
        return true;
    }

    public synchronized void give(long bytes) {
        taken -= bytes;
    }

    public synchronized long taken() {
        return taken;
    }
}
