package dev.lockstep.backlog;

import dev.lockstep.group.Backlog;
import dev.lockstep.group.Cohorts;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the partitions of a queue that may have unsettled messages. */
@NullMarked
@ApplicationScoped
public class UnfinishedRepository extends PipelineRepository {
    static final int FEW_PARTITIONS = 1000;
    /** Whether the queue {@code q} has so many partitions that a look at all of them would slow a call down. */
    static final String HAS_MANY_PARTITIONS =
        "exists (select from lockstep.partition where queue_id = q.id order by name offset " + FEW_PARTITIONS + ")";
    static final String AMONG = "p.id = any (?)";

    private static final String LARGE_QUEUE = """
        select q.id from lockstep.queue q where q.tenant = ? and q.name = ? and case when q.id = any (?) then true else %s end"""
        .formatted(HAS_MANY_PARTITIONS);

    /** One member of each finished cohort stays, because a group that has no registration is known only by its cursors. */
    private static final String IDS = """

        select unnest(case when h.is_awaited or h.is_split then h.ids else h.ids[1:1] end) as id from cohort h limit ?""";

    /** A queue, for all its groups or for the default group alone. */
    record Scope(long queueId, boolean isOfAllGroups) {
    }

    /** Returns the id of a queue if it has many partitions, or is one of the known ones. */
    Optional<Long> findLarge(UUID tenant, String queue, List<Long> known) {
        return select(LARGE_QUEUE, row -> row.getLong("id"), tenant, queue, SqlArray.bigints(known)).first();
    }

    /** Looks at all partitions. */
    List<Long> find(Scope scope, int limit) {
        return search(cohorts(scope).sql() + IDS, row -> row.getLong("id"), values(scope, limit)).list();
    }

    List<Long> findAmong(Scope scope, List<Long> ids) {
        return search(cohorts(scope).among(AMONG).sql() + IDS, row -> row.getLong("id"), values(scope, SqlArray.bigints(ids), ids.size()))
            .list();
    }

    private static Cohorts cohorts(Scope scope) {
        Cohorts cohorts = Cohorts.of(Backlog.OF_QUEUE).withoutIncoming();
        return scope.isOfAllGroups() ? cohorts : cohorts.forOneGroup();
    }

    private static Object[] values(Scope scope, Object... more) {
        Stream<Object> first = scope.isOfAllGroups() ? Stream.of(scope.queueId()) : Stream.of(scope.queueId(), Ack.QUEUE_MODE);
        return Stream.concat(first, Stream.of(more)).toArray();
    }
}
