package dev.lockstep.pull;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The lifetimes of temporary queues and groups. */
@NullMarked
@ApplicationScoped
public class LifetimeRepository extends PipelineRepository {
    private static final String SAME = "queue_id = (select q.id from lockstep.queue q where q.tenant = ? and q.name = ?) and name = ?";
    private static final String RENEW =
        "update lockstep.lifetime set seconds = ?, ends_at = statement_timestamp() + make_interval(secs => ?) where " + SAME;
    private static final String END = "delete from lockstep.lifetime where " + SAME + " and (? or ends_at <= statement_timestamp())";
    private static final String BEGIN = """
        insert into lockstep.lifetime (queue_id, name, consumer_group, seconds, ends_at)
        select q.id, a.name, nullif(a.name, ''), a.seconds, clock_timestamp() + make_interval(secs => a.seconds)
        from (select ?::text as name, ?::int as seconds) a join lockstep.queue q on q.tenant = ? and q.name = ?
        on conflict do nothing""";
    private static final String RESERVED = "temporary[.]lockstep[.][0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$";
    /** The index {@code queue_temporary} has the same pattern. */
    private static final String RESERVED_QUEUE = "^(topic[.])?" + RESERVED;
    private static final String RESERVED_GROUP = "^" + RESERVED;
    private static final String ADOPT = """
        insert into lockstep.lifetime (queue_id, name, consumer_group, seconds, ends_at)
        select a.queue_id, a.name, nullif(a.name, ''), 60, clock_timestamp() + interval '60 seconds'
        from (${candidates} and not exists (select from lockstep.lifetime l where l.queue_id = ${queueId} and l.name = ${name} offset 0)
              for key share skip locked) a (queue_id, name)
        on conflict do nothing""";
    private static final String ADOPT_QUEUES = Sql.of(ADOPT)
        .with("candidates", "select q.id, ''::text from lockstep.queue q where q.name ~ '" + RESERVED_QUEUE + "'")
        .with("queueId", "q.id")
        .with("name", "''")
        .text();
    private static final String ADOPT_GROUPS = Sql.of(ADOPT)
        .with("candidates", "select g.queue_id, g.name from lockstep.consumer_group g where g.name ~ '" + RESERVED_GROUP + "'")
        .with("queueId", "g.queue_id")
        .with("name", "g.name")
        .text();
    private static final String ENDED = """
        select q.tenant, q.name as queue, l.name from lockstep.lifetime l join lockstep.queue q on q.id = l.queue_id
        where l.ends_at <= statement_timestamp() and l.seconds <= ? order by l.ends_at limit 1000""";

    /** A group on a queue, or with an empty group the queue itself. */
    public record Owned(UUID tenant, String queue, String group) {
        /** Whether its name makes it temporary, however it was created. */
        boolean isReserved() {
            return group.isEmpty() ? hasReservedQueue() : group.matches(RESERVED_GROUP);
        }

        boolean hasReservedQueue() {
            return queue.matches(RESERVED_QUEUE);
        }
    }

    void begin(Owned what, int seconds) {
        changes(BEGIN, what.group(), seconds, what.tenant(), what.queue());
    }

    /** False if it has no lifetime. */
    boolean renew(Owned what, int seconds) {
        return changes(RENEW, seconds, seconds, what.tenant(), what.queue(), what.group());
    }

    /** Deletes the lifetime. False if there is none, or if it goes on and is not to end early. */
    boolean end(Owned what, boolean early) {
        return changes(END, what.tenant(), what.queue(), what.group(), early);
    }

    /**
     * Some lifetimes that have ended, and were not longer than this. The same round trip gives one to what has a reserved name and none,
     * because a push or a pop has created it again after its deletion.
     */
    List<Owned> ended(long maxSeconds) {
        Pipeline pipeline = new Pipeline();
        pipeline.update(ADOPT_QUEUES);
        pipeline.update(ADOPT_GROUPS);
        Rows<Owned> ended = pipeline.query(ENDED, row -> new Owned(Columns.uuid(row, "tenant"), row.getString("queue"),
            row.getString("name")), maxSeconds);
        run(pipeline);
        return ended.list();
    }

    private boolean changes(String statement, Object... values) {
        return change(statement, values).count() > 0;
    }
}
