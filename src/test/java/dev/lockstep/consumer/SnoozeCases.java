package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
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

    @Test
    default void aSnoozeHoldsAfterACallHasOutlastedItsLease() {
        variants().with(Trait.RESULTS, Trait.TRANSACTIONAL).together(run -> run.leaseSeconds(4).start().push("ok").awaitSettled(), run -> {
            run.push("work:5000; snooze:3600000");
            await().until(() -> run.database.number("""
                select count(*) from lockstep.queue q join lockstep.partition p on p.queue_id = q.id
                join (select partition_id, not_before from lockstep.cursor
                      union all select partition_id, due_at from lockstep.open_message) d on d.partition_id = p.id
                where q.name = ? and d.not_before > now() + interval '50 minutes'""", run.queue) == 1);
            assertEquals(1, run.calls().stream().filter(call -> call.startsWith("1@")).count());
        });
    }
}
