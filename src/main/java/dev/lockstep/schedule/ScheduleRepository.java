package dev.lockstep.schedule;

import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.database.TransactionIds;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Reads and writes schedules. What a service changes in a {@link Schedule} is written at the commit. */
@ApplicationScoped
public class ScheduleRepository extends PipelineRepository {
    private static final String LOCK_TIMEOUT = "jakarta.persistence.lock.timeout";
    private static final int SKIP_LOCKED = -2;

    private static final String FIRST = """
        select s.tenant, s.name, s.due_at, (select clock_timestamp()) as now
        from lockstep.schedule s
        where s.due_at is not null and (s.tenant = any (?)) <> ?
        order by s.due_at
        limit ?""";

    /**
     * Whether the group of {@code a} has not settled its message. Those that are older than the start of a new group are not for it. A partition or a
     * message that is gone holds up nothing, nor does one that was cancelled or is for another group.
     */
    private static final String IS_UNSETTLED = """
        exists (select from lockstep.buffered_message b
                where b.tenant = a.tenant and b.queue_name = a.queue and b.partition_name = a.partition and b.transaction_id = a.transaction_id)
            or exists (select from lockstep.queue q
                cross join lateral %s p
                join lockstep.message m on %s
                left join lateral %s c on true
                where q.tenant = a.tenant and q.name = a.queue and m.message_offset + 0 >= p.log_start
                  and coalesce(m.only_group, a.consumer_group) = a.consumer_group and case when c.committed is null
                    then not exists (select from lockstep.consumer_group g
                        where g.queue_id = q.id and g.name = a.consumer_group and g.start_at > m.created_at)
                    else not %s end)""".formatted(Newest.of("lockstep.partition", "queue_id, name", "q.id, a.partition"),
            TransactionIds.same("m", "p.id", "a.transaction_id"), Newest.of("lockstep.cursor", "partition_id, consumer_group", "p.id, a.consumer_group"),
            SharedCursors.hasSettled("c", "m"));

    private static final String UNSETTLED = """
        select a.name
        from (select ?::uuid as tenant, u.* from unnest(?, ?, ?, ?, ?) as u (name, queue, partition, consumer_group, transaction_id)) a
        where %s""".formatted(IS_UNSETTLED);

    /** A run may fail once or twice because a partition is locked, and a short wait for the last message is what overlap is for. */
    private static final String STALLED = """
        select a.tenant, a.name
        from (select tenant, name, queue_name as queue, partition_name as partition, consumer_group, last_transaction_id as transaction_id,
                  attempts
              from lockstep.schedule
              where due_at is not null and (tenant = any (?)) <> ?
                and (attempts > 2 or attempts = 0 and not overlap and last_run_at < clock_timestamp() - interval '30 seconds')
              order by last_run_at offset 0) a
        where a.attempts > 0 or %s
        limit 200""".formatted(IS_UNSETTLED);

    private static final String NOT_EMPTY = """
        select name, declared_by from lockstep.schedule
        where tenant = ? and queue_name = ? and payload !~ '^[[:space:]]*([{][[:space:]]*[}]|null)[[:space:]]*$'
        order by name""";

    /** Parameters are a tenant and the most rows to delete. */
    public static final String PURGE_SCHEDULES = """
        delete from lockstep.schedule s
        using (select tenant, name from lockstep.schedule where tenant = ? order by name limit ? for update) gone
        where s.tenant = gone.tenant and s.name = gone.name""";

    /** When a schedule is due, and the database's time when it was read. */
    record Planned(UUID tenant, String name, Instant dueAt, Instant now) {
        boolean isDue() {
            return !dueAt.isAfter(now);
        }

        /** The time until it is due, but not more than a limit. */
        Duration left(Duration most) {
            Duration left = Duration.between(now, dueAt);
            return left.compareTo(most) > 0 ? most : left;
        }
    }

    /** @param declaredBy the deployment whose code declares the schedule, or null */
    record Named(String name, String declaredBy) {
    }

    /** The schedules of a queue whose payload is neither an empty object nor null. */
    List<Named> withPayload(UUID tenant, String queue) {
        return select(NOT_EMPTY, row -> new Named(row.getString("name"), row.getString("declared_by")), tenant, queue).list();
    }

    /** The schedules that are due first, without those of tenants that have left this cell. Does not lock them. */
    List<Planned> first(int limit) {
        return runAlone(pipeline -> first(pipeline, limit)).list();
    }

    /** Adds the statement that reads the same. */
    Rows<Planned> first(Pipeline pipeline, int limit) {
        Cell.Tenants tenants = Cell.current().tenants();
        return pipeline.query(FIRST, row -> new Planned(Columns.uuid(row, "tenant"), row.getString("name"), Columns.instant(row, "due_at"),
            Columns.instant(row, "now")), SqlArray.uuids(tenants.listed(), tenant -> tenant), tenants.areExcluded(), limit);
    }

    /** Reads the database's time, and limits the wait for each lock from here on. */
    Instant nowWithin(Duration lockWait) {
        Pipeline pipeline = new Pipeline();
        pipeline.waitAtMost(lockWait);
        Rows<Instant> now = pipeline.query("select clock_timestamp() as now", row -> Columns.instant(row, "now"));
        run(pipeline);
        return now.first().orElseThrow();
    }

    /** Locks those of a tenant's schedules that nothing else locks. */
    List<Schedule> lockFree(UUID tenant, List<String> names) {
        return entities.createQuery("select s from Schedule s where s.tenant = :tenant and s.name in :names order by s.name", Schedule.class)
            .setParameter("tenant", tenant).setParameter("names", names)
            .setLockMode(LockModeType.PESSIMISTIC_WRITE).setHint(LOCK_TIMEOUT, SKIP_LOCKED)
            .getResultList();
    }

    /** The names of those of these schedules whose last message is not settled by their group. */
    Set<String> unsettled(UUID tenant, List<Schedule> schedules) {
        if (schedules.isEmpty()) {
            return Set.of();
        }
        Rows<String> names = select(UNSETTLED, row -> row.getString("name"), tenant, SqlArray.texts(schedules, Schedule::name),
            SqlArray.texts(schedules, Schedule::queueName), SqlArray.texts(schedules, Schedule::partitionName),
            SqlArray.texts(schedules, Schedule::consumerGroup), SqlArray.texts(schedules, Schedule::lastTransactionId));
        return Set.copyOf(names.list());
    }

    /** The schedules of all tenants that push nothing any more; the first 200 of them. */
    public List<StalledSchedule> stalled() {
        Cell.Tenants tenants = Cell.current().tenants();
        return search(STALLED, row -> new Schedule.Key(Columns.uuid(row, "tenant"), row.getString("name")),
            SqlArray.uuids(tenants.listed(), tenant -> tenant), tenants.areExcluded()).list().stream()
            .flatMap(key -> stalled(key).stream()).toList();
    }

    /** Keeps only one payload in memory at a time. */
    private Optional<StalledSchedule> stalled(Schedule.Key key) {
        Optional<Schedule> found = Optional.ofNullable(entities.find(Schedule.class, key));
        found.ifPresent(entities::detach);
        return found.flatMap(Schedule::stalled);
    }

    Optional<Schedule> find(UUID tenant, String name) {
        return Optional.ofNullable(entities.find(Schedule.class, new Schedule.Key(tenant, name)));
    }

    /** Locks a schedule, and waits for others that have locked it. */
    Optional<Schedule> lock(UUID tenant, String name) {
        return Optional.ofNullable(entities.find(Schedule.class, new Schedule.Key(tenant, name), LockModeType.PESSIMISTIC_WRITE));
    }

    /** Schedules in byte order of their names, behind one of them. */
    List<Schedule> list(UUID tenant, String after, int limit) {
        takeMemoryFor("select " + PayloadRows.MESSAGE + " from lockstep.schedule where tenant = ? and name > ? order by name limit ?",
            tenant, after, limit);
        return entities.createQuery("select s from Schedule s where s.tenant = :tenant and s.name > :after order by s.name", Schedule.class)
            .setParameter("tenant", tenant).setParameter("after", after).setMaxResults(limit).getResultList();
    }

    long count(UUID tenant) {
        return entities.createQuery("select count(s) from Schedule s where s.tenant = :tenant", Long.class)
            .setParameter("tenant", tenant).getSingleResult();
    }

    /** @throws ConcurrentChangeException if another call has created it meanwhile */
    void add(Schedule schedule) {
        try {
            entities.persist(schedule);
            entities.flush();
        } catch (PersistenceException e) {
            throw DatabaseFailure.isViolation(e) ? new ConcurrentChangeException("another call has created the schedule") : e;
        }
    }

    /** Returns whether there was such a schedule. */
    /** The schedules that the code of a deployment declares. */
    List<Schedule> declaredBy(String deployment) {
        return entities.createQuery("select s from Schedule s where s.declaredBy = :deployment order by s.name", Schedule.class)
            .setParameter("deployment", deployment).setLockMode(LockModeType.PESSIMISTIC_WRITE).getResultList();
    }

    /** The leases of the schedules with the same queue, partition and group. */
    List<ScheduleLeases> leasesOfAlike(Schedule schedule) {
        return entities.createQuery("""
                select s.leases from Schedule s
                where s.tenant = :tenant and s.queueName = :queue and s.partitionName = :partition and s.consumerGroup = :group""", String.class)
            .setParameter("tenant", schedule.tenant()).setParameter("queue", schedule.queueName())
            .setParameter("partition", schedule.partitionName()).setParameter("group", schedule.consumerGroup())
            .getResultList().stream().map(ScheduleLeases::new).toList();
    }

    /** Locks the schedules that were declared with this name, but are stored under another. */
    List<Schedule> declaredAs(UUID tenant, String name) {
        return entities.createQuery("select s from Schedule s where s.tenant = :tenant and s.declaredName = :name order by s.name", Schedule.class)
            .setParameter("tenant", tenant).setParameter("name", name).setLockMode(LockModeType.PESSIMISTIC_WRITE).getResultList();
    }

    void remove(Schedule locked) {
        entities.remove(locked);
    }
}
