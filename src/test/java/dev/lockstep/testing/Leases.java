package dev.lockstep.testing;

import java.time.Duration;

/** Ends leases on the shared server, so that a test needs neither a short lease nor a wait. */
public final class Leases {
    private static final String END = """
        with t as (select clock_timestamp() + ? * interval '1 millisecond' as at),
        p as (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?),
        c as (update lockstep.cursor set lease_until = case when lease_until is not null then t.at end,
            next_due = case when next_due is not null then least(next_due, t.at) end from t, p where partition_id = p.id),
        o as (update lockstep.open_message set due_at = t.at from t, p where partition_id = p.id and lease_id is not null)
        select at::text from t""";

    private Leases() {
    }

    /** Ends all leases of an ordered queue or a work queue now. */
    public static void end(String queue) {
        endIn(queue, Duration.ZERO);
    }

    /** Returns the new end of the leases, as the database writes it. */
    public static String endIn(String queue, Duration time) {
        return TestDatabase.ofTestServer().text(END, time.toMillis(), queue);
    }
}
