package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.Recheck;
import dev.lockstep.internal.PrefetchPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The messages that one slot has taken. In transactional mode one call gets them all, and in regular mode each has a call. */
@NullMarked
final class Assignment {
    /** How an assignment ended. */
    sealed interface Ending {
        /** When the partition is polled again. */
        Recheck recheck();

        static Ending after(Duration delay) {
            return new Done(Recheck.after(delay));
        }
    }

    /** The messages are settled or released. */
    record Done(Recheck recheck) implements Ending {
    }

    /** A list was rolled back. Its messages run again one by one, so that only the one that fails loses an attempt. */
    record Split() implements Ending {
        @Override
        public Recheck recheck() {
            return Recheck.NOW;
        }
    }

    private final List<HeldMessage> messages;
    private final Consumer<Ending> onEnd;
    private final long since = System.nanoTime();
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private int begun;
    private boolean isCutShort;

    private Assignment(List<HeldMessage> messages, Consumer<Ending> onEnd) {
        this.messages = messages;
        this.onEnd = onEnd;
    }

    /** Empty if there are no messages. */
    static Optional<Assignment> of(List<HeldMessage> messages, Consumer<Ending> onEnd) {
        return messages.isEmpty() ? Optional.empty() : Optional.of(new Assignment(messages, onEnd));
    }

    /** Whether there is another message. If so, the caller has to handle it or give it back. */
    synchronized boolean hasNext() {
        return begun < messages.size();
    }

    /** Whether the next message has waited so long behind the others that it must be given back. */
    private boolean isStale() {
        long waited = age();
        return begun > 0 && begun < messages.size()
            && (waited > PrefetchBuffer.MAX_WAIT.toNanos() || PrefetchPolicy.hasExpired(waited, messages.get(begun).message().ttlMillis()));
    }

    /** Empty if no message is left, or the rest must be given back. */
    synchronized Optional<HeldMessage> next() {
        return hasNext() && !isStale() ? Optional.of(messages.get(begun++)) : Optional.empty();
    }

    /** Returns the running message of an ordered partition, once, if those behind it must be given back. */
    synchronized Optional<HeldMessage> cutShort() {
        if (isCutShort || !isStale() || messages.getFirst().isShared()) {
            return Optional.empty();
        }
        isCutShort = true;
        return Optional.of(messages.get(begun - 1));
    }

    synchronized int begun() {
        return begun;
    }

    /** In nanoseconds. */
    long age() {
        return System.nanoTime() - since;
    }

    List<HeldMessage> messages() {
        return messages;
    }

    /** Tells the source that the slot is done. Only the first call counts. */
    void end(Ending ending) {
        if (!hasEnded.getAndSet(true)) {
            // a list that is split keeps its messages
            if (ending instanceof Done) {
                messages.forEach(HeldMessage::releaseMemory);
            }
            onEnd.accept(ending);
        }
    }
}
