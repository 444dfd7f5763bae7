package dev.lockstep.platform.job;

import org.jspecify.annotations.NullMarked;

/** Runs a {@link ClockedJob} on a thread of the server when its pause ends. It may fire late, early or never. */
@NullMarked
@FunctionalInterface
interface Alarm {
    /** @param due by {@link System#nanoTime()} */
    void set(long due, Runnable ring);
}
