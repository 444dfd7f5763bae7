package dev.lockstep.storage;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Fills and empties the table that holds disk space back. */
@NullMarked
@ApplicationScoped
public class DiskReserveRepository extends PipelineRepository {
    private static final int PAGE_BYTES = 8192;

    /**
     * About the bytes of all live and dead rows. A deletion does not change it; it falls when vacuum has made their space usable. After a
     * crash PostgreSQL has lost its counts, but not {@code reltuples}.
     */
    private static final String WEIGHT = """
        (select sum(greatest(pg_stat_get_live_tuples(r.oid) + pg_stat_get_dead_tuples(r.oid), r.reltuples)
                    * case r.relkind when 't' then 2000 else 250 end)::bigint
         from pg_class c cross join lateral (select * from pg_class where oid in (c.oid, c.reltoastrelid) offset 0) r
         where %s)""".formatted(StorageRepository.IS_DATA);

    private static final String STATE = "select full_at_weight is not null as is_spent from lockstep.disk_state";

    private static final String SET_STATE = """
        insert into lockstep.disk_state (id, full_at_weight) values (true, ?::bigint)
        on conflict (id) do update set full_at_weight = excluded.full_at_weight""";

    private static final String EMPTY = "truncate lockstep.disk_reserve";
    private static final String FILL = "insert into lockstep.disk_reserve select n, repeat(' ', 420) from generate_series(1, %d) n";

    /** What has become of the reserve. */
    enum Reserve { NONE, HELD, SPENT }

    Supplier<Reserve> state(Pipeline pipeline) {
        Rows<Reserve> state = pipeline.query(STATE, row -> row.getBoolean("is_spent") ? Reserve.SPENT : Reserve.HELD);
        return () -> state.first().orElse(Reserve.NONE);
    }

    /** Keeps other nodes away until the transaction ends, and returns the state. */
    Reserve lock() {
        Pipeline pipeline = Pipeline.ofSearches();
        pipeline.waitAtMost(Duration.ofSeconds(2));
        pipeline.update("lock table lockstep.disk_reserve");
        Supplier<Reserve> state = state(pipeline);
        run(pipeline);
        return state.get();
    }

    boolean isEmpty() {
        return number("select pg_relation_size('lockstep.disk_reserve')") == 0;
    }

    /** Whether a twentieth of what the full disk held is deleted and vacuumed. */
    boolean hasRoomInTables() {
        return number("select " + WEIGHT) < number("select max(full_at_weight) * 19 / 20 from lockstep.disk_state");
    }

    /**
     * Fills the reserve if as much stays free, and fails otherwise. After a truncation the rows go into a new file, which a rollback
     * deletes. This is no pipeline, whose failure would count as a refused write.
     */
    Reserve fill(long bytes) {
        for (String sql : List.of(EMPTY, FILL.formatted(2 * bytes / PAGE_BYTES), EMPTY, FILL.formatted(bytes / PAGE_BYTES))) {
            entities.createNativeQuery(schema.sql(sql)).executeUpdate();
        }
        execute(SET_STATE, (Object) null);
        return Reserve.HELD;
    }

    Reserve spend() {
        execute(EMPTY);
        execute(SET_STATE, number("select " + WEIGHT));
        return Reserve.SPENT;
    }

    Reserve giveUp() {
        execute(EMPTY);
        execute("delete from lockstep.disk_state");
        return Reserve.NONE;
    }

    /** A distributed cell has no reserve: its files cannot be seen from here, and Citus moves no schema with an unlogged table. */
    Reserve retire(boolean mayAlter) {
        boolean isUnlogged =
            number("select count(*) from pg_class where oid = 'lockstep.disk_reserve'::regclass and relpersistence = 'u'") > 0;
        if (isUnlogged || number("select count(*) from lockstep.disk_state") > 0) {
            lock();
            giveUp();
        }
        if (isUnlogged && mayAlter) {
            execute("alter table lockstep.disk_reserve set logged");
        }
        return Reserve.NONE;
    }

    private void execute(String sql, @Nullable Object... values) {
        Pipeline pipeline = Pipeline.ofSearches();
        pipeline.update(sql, values);
        run(pipeline);
    }

    private long number(String sql) {
        return search(sql, row -> row.getLong(1)).list().getFirst();
    }
}
