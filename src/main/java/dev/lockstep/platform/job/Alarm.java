package dev.lockstep.platform.job;

import org.jspecify.annotations.NullMarked;

/** Lends a thread to a {@link ClockedJob} when its pause ends. It may ring late, early or never. */
@NullMarked
@FunctionalInterface
interface Alarm {
    /** @param due by {@link System#nanoTime()} */
    void set(long due, Runnable ring);
}
