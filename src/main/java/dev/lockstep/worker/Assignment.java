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

    private Assignment(List<HeldMessage> messages, Consumer<Ending> onEnd) {
        this.messages = messages;
        this.onEnd = onEnd;
    }

    /** Empty if there are no messages. */
    static Optional<Assignment> of(List<HeldMessage> messages, Consumer<Ending> onEnd) {
        return messages.isEmpty() ? Optional.empty() : Optional.of(new Assignment(messages, onEnd));
    }

    /** Whether there is another message. If so, the caller has to handle it or give it back. */
    boolean hasNext() {
        return begun < messages.size();
    }

    /** Whether the next message has waited so long behind the others that it must be given back. */
    boolean isStale() {
        long waited = System.nanoTime() - since;
        return begun > 0 && begun < messages.size()
            && (waited > PrefetchBuffer.MAX_WAIT.toNanos() || PrefetchPolicy.hasExpired(waited, messages.get(begun).message().ttlMillis()));
    }

    HeldMessage next() {
        return messages.get(begun++);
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
