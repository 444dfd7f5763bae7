package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** A lost connection, a deadlock or a changed key costs no attempt, unless it happens to a message again and again. */
@NullMarked
@ApplicationScoped
public class UncountedFailures {
    private static final int MAX_IN_A_ROW = 10;
    /** Bounds the map, because entries of messages that other nodes settle are never removed. */
    private static final int MAX_MESSAGES = 10_000;

    private record MessageKey(String group, long partitionId, long offset) {
        static MessageKey of(HeldMessage held) {
            return new MessageKey(held.group(), held.partitionId(), held.message().offset());
        }
    }

    /**
     * The failures of one handler's commits that have outlasted their lease, which cannot be renewed while a commit locks the message. Each
     * is counted at the next delivery, in place of a call. Otherwise such a job would never reach the retry limit.
     */
    static final class LateFailures {
        private record Late(int attempt, Disposition failure) {
        }

        private final Map<UUID, Late> byMessage = new ConcurrentHashMap<>();

        void add(HandlerCall call, Disposition failure) {
            if (byMessage.size() >= MAX_MESSAGES) {
                byMessage.clear();
            }
            byMessage.put(call.held().message().id(), new Late(call.attempt(), failure));
        }

        /** Removes the failure of an earlier attempt. After a seek, the attempts begin anew. */
        Optional<Disposition> takeBefore(HandlerCall call) {
            return Optional.ofNullable(byMessage.remove(call.held().message().id())).filter(late -> late.attempt() < call.attempt())
                .map(Late::failure);
        }
    }

    private final Map<MessageKey, Integer> counts = new ConcurrentHashMap<>();

    /** Returns the disposition, or a counted failure if the message has had too many conflicts in a row. */
    Disposition judge(HandlerCall call, Disposition disposition) {
        if (disposition.action() != Disposition.Action.ABANDON || disposition.failure() == null) {
            return disposition;
        }
        if (counts.size() >= MAX_MESSAGES) {
            counts.clear();
        }
        if (counts.merge(MessageKey.of(call.held()), 1, Integer::sum) < MAX_IN_A_ROW) {
            return disposition;
        }
        return call.failed("the connection, a lock or the version of a key was lost " + MAX_IN_A_ROW + " times in a row, at last by: "
            + disposition.reason(), disposition.failure());
    }

    /** The messages of the call are settled. */
    void forget(HandlerCall call) {
        call.allHeld().forEach(held -> counts.remove(MessageKey.of(held)));
    }
}
