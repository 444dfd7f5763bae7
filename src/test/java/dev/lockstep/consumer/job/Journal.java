package dev.lockstep.consumer.job;

import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The notes and the gate of one run. They are in the memory of the JVM that runs the jobs, so rollbacks and outages do not affect them. */
public final class Journal {
    private static final Map<String, Journal> OF_RUN = new ConcurrentHashMap<>();

    private final Queue<String> notes = new ConcurrentLinkedQueue<>();
    private final CountDownLatch gate = new CountDownLatch(1);

    static Journal of(String run) {
        return OF_RUN.computeIfAbsent(run, any -> new Journal());
    }

    /** Executes {@code read} or {@code open} for a test, and returns the notes, one on each line. */
    public static String execute(String run, String command) {
        Journal journal = of(run);
        if (command.equals("open")) {
            journal.gate.countDown();
        }
        return String.join("\n", journal.notes);
    }

    void add(String note) {
        notes.add(note);
    }

    boolean contains(String note) {
        return notes.contains(note);
    }

    boolean isOpen() {
        return gate.getCount() == 0;
    }

    void awaitGate() throws InterruptedException {
        gate.await();
    }

    /** Returns whether it is open. */
    boolean awaitGate(Duration limit) throws InterruptedException {
        return gate.await(limit.toMillis(), TimeUnit.MILLISECONDS);
    }
}
