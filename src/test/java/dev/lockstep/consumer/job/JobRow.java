package dev.lockstep.consumer.job;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Table;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** The row that each job writes. The table shows which calls were committed, in which order, and in which transactions. */
@Entity
@Table(name = "consumer_row", schema = "public")
public class JobRow {
    public static final String TABLE = """
        create table if not exists public.consumer_row (id uuid, run text, job int, attempt int, place bigserial,
            creation bigint default 0, writer xid8 default pg_current_xact_id(), unique (run, place));
        create table if not exists public.consumer_seat (run text unique deferrable initially deferred)""";

    private static final AtomicLong CREATIONS = new AtomicLong();

    @Id
    private UUID id;
    private String run;
    private int job;
    private int attempt;
    /** The order of the entities of one transaction. EclipseLink inserts them in another. */
    private long creation;
    private transient Runnable whenFlushed = () -> { };

    protected JobRow() {
    }

    JobRow(String run, int job, int attempt) {
        this.id = UUID.randomUUID();
        this.run = run;
        this.job = job;
        this.attempt = attempt;
        this.creation = CREATIONS.incrementAndGet();
    }

    @PostPersist
    void flushed() {
        whenFlushed.run();
    }

    /** Runs the action in an entity callback of the next flush. */
    static void inFlush(EntityManager entities, Runnable action) {
        JobRow row = new JobRow("callback", 0, 0);
        row.whenFlushed = action;
        entities.persist(row);
    }

    /** Adds 1 to the {@code attempt} of the entity. */
    static void increment(EntityManager entities, String id) {
        entities.find(JobLink.class, UUID.fromString(id)).row().attempt++;
    }

    /** Changes the entity, and adds 1 to its {@code attempt} in JPQL. A stale entity would write the old value back. */
    static void deposit(EntityManager entities, String id) {
        JobRow account = entities.find(JobRow.class, UUID.fromString(id));
        account.job++;
        entities.createQuery("update JobRow r set r.attempt = r.attempt + 1 where r.id = ?1").setParameter(1, account.id).executeUpdate();
    }
}
