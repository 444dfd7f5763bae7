package dev.lockstep.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The work of one thread on a run of the {@link PrefetchBuffer}. What it has not settled at its end is given back. */
@NullMarked
final class Assignment implements AutoCloseable {
    private final ConsumerContext context;
    private final PrefetchBuffer buffer;
    private final Lease lease;
    private final Deque<Leased> notBegun;
    /** Begun or not. */
    private final List<Leased> unsettled;
    private boolean hasBegun;
    private long since = System.nanoTime();

    Assignment(ConsumerContext context, PrefetchBuffer buffer, List<Leased> run) {
        this.context = context;
        this.buffer = buffer;
        this.lease = run.get(0).lease();
        this.notBegun = new ArrayDeque<>(run);
        this.unsettled = new ArrayList<>(run);
    }

    /** The next message of the run; null if there is none, or it is time to give the rest back. */
    @Nullable Leased next() {
        boolean goesOn = !context.isClosing() && !(hasBegun && lease.isStale()) && !notBegun.isEmpty() && !notBegun.getFirst().hasExpired();
        hasBegun = true;
        return goesOn ? notBegun.poll() : null;
    }

    /** A message that may share the transaction of the last one; null if none waits. */
    @Nullable Leased another() {
        if (lease.isOrdered() || !notBegun.isEmpty() || context.isClosing()) {
            return next();
        }
        Leased taken = buffer.takeAnother();
        if (taken != null) {
            unsettled.add(taken);
        }
        return taken;
    }

    /** Takes back a message from {@link #another} that cannot share the transaction. It comes next. */
    void putBack(Leased message) {
        notBegun.addFirst(message);
    }

    /** These are done with. */
    void settled(List<Leased> messages) {
        messages.forEach(message -> unsettled.remove(place(message)));
        long now = System.nanoTime();
        buffer.settled(messages, now - since);
        since = now;
    }

    /** The message has had another outcome than success, or was lost. That has ended the lease of those behind it in its partition. */
    void failed(Leased message) {
        settled(List.of(message));
        if (lease.isOrdered()) {
            buffer.drop(unsettled);
            unsettled.clear();
            notBegun.clear();
        }
    }

    /** Whether the message is still this thread's. */
    boolean has(Leased message) {
        return place(message) >= 0;
    }

    private int place(Leased message) {
        for (int i = 0; i < unsettled.size(); i++) {
            if (unsettled.get(i).id().equals(message.id())) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public void close() {
        if (!unsettled.isEmpty()) {
            context.releases().release(unsettled);
            buffer.drop(unsettled);
        }
    }
}
