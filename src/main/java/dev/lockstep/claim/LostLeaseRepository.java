package dev.lockstep.claim;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.Cursors;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out what became of a lease whose commit was not answered. Until it ends, the claim's transaction holds all the cursors of the
 * claim, or is creating them. A method that would have to wait for a lock fails as {@code LOCKED} after a moment.
 */
@NullMarked
@ApplicationScoped
public class LostLeaseRepository extends PipelineRepository {
    private static final Duration NO_WAIT = Duration.ofMillis(1);

    /** Returns a row for each existing cursor. It also finds an expired lease, whose delivery attempt must still be undone. */
    private static final String HAS_LEASE = """
        select c.lease_id is not distinct from a.token or exists (
            select from lockstep.open_message o
            where uuid_hash(o.lease_id) = uuid_hash(a.token) and o.lease_id = a.token offset 0) as has_lease
        from (select ?::text as consumer_group, ?::uuid as token, unnest(?::bigint[]) as partition_id offset 0) a
        cross join lateral %s c""".formatted(Cursors.narrow("lease_id"));

    /** The state of a lease in the database. */
    public enum Standing {
        /** It exists, and this transaction has locked its cursors. */
        LEASED,
        /** It does not exist, and never will. */
        GONE,
        /** Its transaction may still commit. */
        UNDECIDED
    }

    public Standing lock(String group, Delivery delivery) {
        List<CursorKey> cursors = delivery.claims().stream().map(claim -> new CursorKey(claim.partitionId(), group)).toList();
        Pipeline look = new Pipeline();
        look.waitAMoment();
        Rows<?> free = CursorLockRepository.lockFree(look, cursors);
        Rows<Boolean> existing = hasLease(look, group, delivery);
        run(look);
        boolean isLeased = existing.list().contains(true);
        if (!isLeased && existing.count() > 0) {
            return free.count() > 0 ? Standing.GONE : Standing.UNDECIDED;
        }
        Pipeline again = new Pipeline();
        if (isLeased) {
            CursorLockRepository.lock(again, cursors);
        } else {
            // only an insert notices a row that is not committed yet
            again.probe(NO_WAIT, () -> PopRepository.createCursors(again, group, List.of(delivery.claims().getFirst().candidate())));
        }
        Rows<Boolean> now = hasLease(again, group, delivery);
        run(again);
        if (!now.list().contains(true)) {
            return Standing.GONE;
        }
        return isLeased ? Standing.LEASED : Standing.UNDECIDED;
    }

    private static Rows<Boolean> hasLease(Pipeline pipeline, String group, Delivery delivery) {
        return pipeline.query(HAS_LEASE, row -> row.getBoolean("has_lease"), group, delivery.leaseToken(),
            SqlArray.bigints(delivery.claims(), Claim::partitionId));
    }
}
