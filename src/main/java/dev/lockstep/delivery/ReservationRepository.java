package dev.lockstep.delivery;

import dev.lockstep.delivery.cursor.CursorRepository;
import dev.lockstep.delivery.cursor.Cursors;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Bridges the rollback of a handler, which also undoes the claim of its message. The worker commits a reservation while the claim still
 * locks the cursor. Claims read reservations after they have locked, so none gets the message before the worker has taken it back.
 */
@NullMarked
@ApplicationScoped
public class ReservationRepository extends PipelineRepository {
    /** Until when the cursor {@code a} is reserved; null if it is not. */
    static final String UNTIL = """
        (select r.until from lockstep.reservation r where r.partition_id = a.partition_id and r.consumer_group = a.consumer_group)""";

    /** The time covers the rollback with the application's observers. So long a message waits if the node dies meanwhile. */
    private static final String RESERVE = """
        insert into lockstep.reservation (partition_id, consumer_group, token, until)
        values (?, ?, ?, statement_timestamp() + interval '10 seconds')
        on conflict (partition_id, consumer_group) do update set token = excluded.token, until = excluded.until""";

    /** Also ends those that dead nodes have left. */
    private static final String END = """
        delete from lockstep.reservation
        where (partition_id, consumer_group) in (
            select partition_id, consumer_group from lockstep.reservation where token = ? or until < statement_timestamp()
            for update skip locked)""";

    /** Repeats a claim, if its lease has survived the rollback or nothing has happened to the message since. The cursor is locked. */
    private static final String TAKE_BACK = """
        update lockstep.cursor c
        set lease_id = a.token, lease_start = a.first, lease_end = a.last, lease_until = 'infinity',
            lease_acquired_at = statement_timestamp(), attempt_offset = a.first, attempt_count = a.attempt
        from (select ?::bigint as partition_id, ?::text as consumer_group, ?::uuid as token, ?::bigint as committed, ?::bigint as first,
                  ?::bigint as last, ?::int as attempt) a
        cross join lateral %s newest
        where c.ctid = newest.place and c.scanned is null and (c.lease_id = a.token
            or c.committed = a.committed and (c.lease_until is null or c.lease_until <= statement_timestamp())
                and a.attempt = case when c.attempt_offset = a.first then c.attempt_count + 1 else 1 end)"""
        .formatted(Cursors.PLACE);

    /** Pops lock a reserved cursor for a moment. Whoever locks it for longer has the message. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(5);

    void reserve(HeldMessage held) {
        giveWayToMove();
        Pipeline pipeline = new Pipeline();
        pipeline.update(RESERVE, held.partitionId(), held.group(), held.token());
        run(pipeline);
    }

    /** Ends the reservation, and returns whether this transaction holds the message again. */
    boolean takeBack(HeldMessage held) {
        Pipeline pipeline = new Pipeline();
        pipeline.waitAtMost(LOCK_WAIT);
        CursorRepository.lock(pipeline, List.of(held.cursor()));
        pipeline.update(END, held.token());
        Rows<Void> taken = pipeline.update(TAKE_BACK, held.partitionId(), held.group(), held.token(), held.origin().committed(),
            held.origin().start(), held.message().offset(), held.message().deliveryAttempt());
        run(pipeline);
        return taken.count() == 1;
    }
}
