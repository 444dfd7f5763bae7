package dev.lockstep.hold;

import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.CursorWrites.NewLease;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Bridges the rollback of a handler, which also undoes the claim of its message. The worker commits a reservation while the claim still
 * locks the cursor. Claims read reservations after they have locked, so none gets the message before the worker has taken it back.
 */
@NullMarked
@ApplicationScoped
public class ReservationRepository extends PipelineRepository {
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

    /** Pops lock a reserved cursor for a moment. Whoever locks it for longer has the message. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(5);

    void reserve(HeldMessage.Taken held) {
        giveWayToMove();
        change(RESERVE, held.cursor().partitionId(), held.cursor().group(), held.token());
    }

    /** Ends the reservation, and returns whether this transaction holds the message again. */
    boolean takeBack(HeldMessage.Taken held) {
        Pipeline pipeline = new Pipeline();
        pipeline.waitAtMost(LOCK_WAIT);
        Rows<CursorLockRepository.CursorRow> locked = CursorLockRepository.lock(pipeline, List.of(held.cursor()));
        pipeline.update(END, held.token());
        Rows<Instant> now = pipeline.query("select clock_timestamp() as now", row -> Columns.instant(row, "now"));
        run(pipeline);
        if (locked.first().filter(cursor -> isUntouched(cursor.state(), held, now.list().getFirst())).isEmpty()) {
            return false;
        }
        Pipeline claim = new Pipeline();
        CursorWriteRepository.lease(claim, List.of(new NewLease(held.cursor(), held.token(), held.start(), held.message().offset(),
            held.message().deliveryAttempt(), null, false, List.of())));
        runWithNext(claim);
        return true;
    }

    /** Whether the lease has survived the rollback, or nothing has happened to the message since its claim. */
    private static boolean isUntouched(CursorState cursor, HeldMessage.Taken held, Instant now) {
        CursorState.Lease lease = cursor.lease();
        int attempt = Objects.equals(cursor.attemptOffset(), held.start()) ? cursor.attemptCount() + 1 : 1;
        boolean isAsBefore = cursor.committed() == held.committed() && (lease == null || !lease.isLive(now))
            && attempt == held.message().deliveryAttempt();
        return !cursor.isShared() && (isAsBefore || (lease != null && lease.token().equals(held.token())));
    }
}
