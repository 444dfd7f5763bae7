package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A job that wants to come back later. */
public interface SnoozeCases extends Cases {
    @Test
    default void aSnoozeUndoesTheWorkAndUsesNoRetry() {
        variants().with(Trait.RESULTS).together(run -> run.retryLimit(0).startWarm(), run -> {
            run.push("ok", "snooze:0 | clock; snooze:1500 | clock", "snooze:-1 | ok", "ok").assertCommitted("0@1", "1@3", "3@1");
            run.assertDead(Map.of(2, "a delay is"));
            List<Long> times = run.notes("clock").stream().map(note -> Long.valueOf(note.split(" ")[1])).toList();
            assertTrue(times.get(1) - times.get(0) >= 1500, times::toString);
        });
    }
}
