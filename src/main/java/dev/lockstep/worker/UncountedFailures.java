package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.worker.spi.RetryTable;
import dev.lockstep.worker.spi.RetryTable.Outcome;
import dev.lockstep.worker.spi.RetryTable.Verdict;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** A lost connection, a deadlock or a changed key costs no attempt, unless it happens to a message again and again. */
@NullMarked
@ApplicationScoped
public class UncountedFailures {
    /** Bounds the map, because entries of messages that other nodes settle are never removed. */
    private static final int MAX_MESSAGES = 10_000;

    private record MessageKey(String group, long partitionId, long offset) {
        static MessageKey of(HeldMessage held) {
            return new MessageKey(held.group(), held.partitionId(), held.message().offset());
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
        int disruptions = counts.merge(MessageKey.of(call.held()), 1, Integer::sum);
        if (RetryTable.verdictOn(Outcome.DISRUPTED, disruptions) == Verdict.RUN_AGAIN) {
            return disposition;
        }
        return call.failed("the connection, a lock or the version of a key was lost " + RetryTable.MAX_DISRUPTIONS
            + " times in a row, at last by: " + disposition.reason(), disposition.failure());
    }

    /** The messages of the call are settled. */
    void forget(HandlerCall call) {
        call.allHeld().forEach(held -> counts.remove(MessageKey.of(held)));
    }
}
