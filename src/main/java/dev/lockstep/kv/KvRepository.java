package dev.lockstep.kv;

import dev.lockstep.kv.KvState.Row;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyOperation.GetMany;
import dev.lockstep.step.KeyOperation.GetPrefix;
import dev.lockstep.step.KeyOperation.SingleKey;
import dev.lockstep.step.KeyOperation.Write;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The table {@code kv}. Statements look each key up by itself, in a subquery with {@code offset 0}: for a small table PostgreSQL would rather
 * plan to read all of it, and connections keep their plans while the table grows. Calls that may write lock their keys and use pipelined SQL, because an absent key must be locked too, which no entity
 * can do. Calls that only read use the entity.
 */
@ApplicationScoped
public class KvRepository extends PipelineRepository {
    /**
     * Locks keys. An existing row is locked without a new row version, because the condition is never true; an absent key gets a row without
     * a value. The order prevents deadlocks between calls that share several keys.
     */
    private static final String LOCK = """
        insert into lockstep.kv (tenant, namespace, key, version, created_at, updated_at)
        select ?, wanted.namespace, wanted.key, 0, clock_timestamp(), clock_timestamp()
          from unnest(?, ?) as wanted (namespace, key)
         order by wanted.namespace collate "C", wanted.key collate "C"
            on conflict (tenant, namespace, key) do update set version = kv.version where false""";

    /** Reads rows, expired ones included, and the instant of the call. Without any row it returns one with the instant alone. */
    private static final String LOAD = """
        with instant as materialized (select clock_timestamp() as now)
        select instant.now, -1 as place, found.namespace, found.key, found.value, found.version, found.expires_at, found.created_at,
               found.updated_at
          from instant
          left join (select kv.*
                       from unnest(?, ?) as wanted (namespace, key)
                       cross join lateral (
                           select * from lockstep.kv k where k.tenant = ? and k.namespace = wanted.namespace and k.key = wanted.key offset 0) kv
                      where kv.value is not null) found on true""";

    /**
     * The same, with the live rows of reads of several keys, each with the place of its read; for a prefix one row more than its limit. After
     * {@code limit} bytes of values the rest comes without values, so that a call cannot fill the memory. Keys that the call writes are left
     * out, because the decision knows them. One statement reads everything from one snapshot.
     */
    private static final String LOAD_WITH_READS = """
        with instant as materialized (select clock_timestamp() as now),
        named as (
            select kv.*
              from unnest(?, ?) as wanted (namespace, key)
              cross join lateral (
                  select * from lockstep.kv k where k.tenant = ? and k.namespace = wanted.namespace and k.key = wanted.key offset 0) kv
             where kv.value is not null),
        listed as (
            select wanted.place, false as keys_only, false as probe, kv.*
              from unnest(?, ?, ?) as wanted (place, namespace, key)
              cross join instant
              cross join lateral (
                  select * from lockstep.kv k where k.tenant = ? and k.namespace = wanted.namespace and k.key = wanted.key offset 0) kv
             where kv.value is not null and (kv.expires_at is null or kv.expires_at > instant.now)),
        paged as (
            select page.place, page.keys_only, row_number() over (partition by page.place order by found.key) > page.size as probe,
                   found.*
              from unnest(?, ?, ?, ?, ?, ?, ?) as page (place, namespace, prefix, until, after, size, keys_only)
              cross join instant
              cross join lateral (
                  select kv.*
                    from lockstep.kv
                   where kv.tenant = ? and kv.namespace = page.namespace
                     and kv.key >= page.prefix and kv.key < page.until and kv.key > page.after
                     and kv.value is not null and (kv.expires_at is null or kv.expires_at > instant.now)
                     and not exists (select from unnest(?, ?) as own (namespace, key)
                                      where own.namespace = kv.namespace and own.key = kv.key)
                   order by kv.key
                   limit page.size + 1) found),
        measured as (
            select reads.*, sum(case when keys_only or probe then 0 else octet_length(value) end)
                       over (order by place, key rows between unbounded preceding and 1 preceding) as before
              from (select * from listed union all select * from paged) reads)
        select instant.now, found.place, found.namespace, found.key, found.value, found.version, found.expires_at, found.created_at,
               found.updated_at
          from instant
          left join (select -1 as place, namespace, key, value, version, expires_at, created_at, updated_at
                       from named
                     union all
                     select place, namespace, key, case when not keys_only and coalesce(before, 0) < ? then value end, version,
                            expires_at, created_at, updated_at
                       from measured) found on true
         order by found.place, found.key""";

    /** Comes behind the locks, so that the versions of a key only grow. A version that no value gets stays unused. */
    private static final String NEXT_VERSIONS = "select nextval('lockstep.kv_version') from generate_series(1, ?)";

    /** Stores values in rows that exist and are locked. */
    private static final String STORE = """
        insert into lockstep.kv (tenant, namespace, key, value, version, expires_at, created_at, updated_at)
        select ?, decided.namespace, decided.key, decided.value, decided.version, decided.expires_at::timestamptz,
               decided.created_at::timestamptz, ?::timestamptz
          from unnest(?, ?, ?, ?, ?, ?) as decided (namespace, key, value, version, expires_at, created_at)
            on conflict (tenant, namespace, key) do update
           set value = excluded.value, version = excluded.version, expires_at = excluded.expires_at, created_at = excluded.created_at,
               updated_at = excluded.updated_at""";

    private static final String REMOVE = """
        delete from lockstep.kv
         using unnest(?, ?) as gone (namespace, key)
         cross join lateral (
             select k.ctid as place from lockstep.kv k where k.tenant = ? and k.namespace = gone.namespace and k.key = gone.key offset 0) found
         where kv.ctid = found.place""";

    private static final String REMOVE_EXPIRED = """
        with due as materialized (
            select tenant, namespace, key
              from lockstep.kv
             where expires_at <= statement_timestamp()
             order by expires_at
             offset ? limit ?
               for update skip locked)
        delete from lockstep.kv
         using due
         where %s and kv.namespace = due.namespace and kv.key = due.key"""
        .formatted(Planner.lookUp("kv.tenant", "due.tenant"));

    private static final int MAX_BYTES_OF_CHARACTER = 4;
    /** Longer than any key, and behind all of them. */
    private static final String BEHIND_ALL_KEYS =
        Character.toString(Character.MAX_CODE_POINT).repeat(KvLimits.MAX_KEY_BYTES / MAX_BYTES_OF_CHARACTER + 1);

    /** Parameters are a tenant and the most rows to delete. */
    public static final String PURGE_KEYS = """
        delete from lockstep.kv k
        using (select tenant, namespace, key from lockstep.kv where tenant = ? order by namespace, key limit ? for update) gone
        where k.tenant = gone.tenant and k.namespace = gone.namespace and k.key = gone.key""";

    /** What the stored values of the single keys that a call gets or writes may have together, without being measured first. */
    private static final long MOST_UNCOUNTED = 1024 * 1024;

    private long maxValueBytes;

    @Inject
    void configure(Settings settings) {
        maxValueBytes = settings.number(Setting.KV_MAX_VALUE_BYTES);
    }

    /** @param place the place of the read among the reads of several keys, -1 for the row of a single key */
    private record Loaded(Instant now, int place, Row row) {
    }

    private record Listed(int place, KvKey key) {
    }

    private record Paged(int place, GetPrefix read) {
    }

    /**
     * Adds the statements that lock every key the operations write, absent ones too, and load the state to decide on. The call must end with
     * {@link #write} or a rollback; otherwise the rows that lock absent keys would stay.
     *
     * @return the state, once the pipeline has run
     */
    public Supplier<KvState> lockAndLoad(Pipeline pipeline, UUID tenant, List<KeyOperation> operations) {
        List<KvKey> written = written(operations);
        Supplier<Map<KvKey, Long>> versions = written.isEmpty() ? Map::of : lock(pipeline, tenant, written);
        List<KvKey> named = operations.stream().filter(SingleKey.class::isInstance).map(operation -> KvKey.of((SingleKey) operation)).distinct()
            .toList();
        List<Integer> reads = KvReads.order(operations);
        boolean mayBeLarge = !reads.isEmpty() || named.size() * maxValueBytes > MOST_UNCOUNTED;
        String sql = reads.isEmpty() ? LOAD : LOAD_WITH_READS;
        Object[] values = reads.isEmpty() ? new Object[] {namespaces(named), keys(named), tenant}
            : withReads(tenant, reads.stream().map(operations::get).toList(), named, written);
        if (mayBeLarge && CallMemory.isCounting()) {
            PayloadRows<Loaded> counted = new PayloadRows<>(pipeline, sql, "octet_length(value)", KvRepository::loaded, values);
            return () -> state(counted.read(this), reads, versions.get());
        }
        Rows<Loaded> rows = pipeline.query(sql, KvRepository::loaded, values);
        return () -> state(rows.list(), reads, versions.get());
    }

    /** Returns the version that each key gets if it is stored, once the pipeline has run. They follow the order of the keys. */
    private static Supplier<Map<KvKey, Long>> lock(Pipeline pipeline, UUID tenant, List<KvKey> written) {
        pipeline.update(LOCK, tenant, namespaces(written), keys(written));
        Map<KvKey, Long> versions = new HashMap<>();
        Iterator<KvKey> next = written.iterator();
        pipeline.query(NEXT_VERSIONS, row -> versions.put(next.next(), row.getLong(1)), written.size());
        return () -> versions;
    }

    private static List<KvKey> written(List<KeyOperation> operations) {
        return operations.stream().filter(Write.class::isInstance).map(operation -> KvKey.of((Write) operation)).toList();
    }

    private static Object[] withReads(UUID tenant, List<KeyOperation> reads, List<KvKey> named, List<KvKey> written) {
        Set<KvKey> own = Set.copyOf(written);
        List<Listed> listed = new ArrayList<>();
        List<Paged> paged = new ArrayList<>();
        for (int i = 0; i < reads.size(); i++) {
            int place = i;
            if (reads.get(i) instanceof GetMany many) {
                many.keys().stream().distinct().map(key -> new KvKey(many.namespace(), key)).filter(key -> !own.contains(key))
                    .forEach(key -> listed.add(new Listed(place, key)));
            } else {
                paged.add(new Paged(place, (GetPrefix) reads.get(i)));
            }
        }
        return new Object[] {namespaces(named), keys(named), tenant,
            integers(listed, Listed::place), SqlArray.texts(listed, row -> row.key().namespace()), SqlArray.texts(listed, row -> row.key().key()),
            tenant, integers(paged, Paged::place), SqlArray.texts(paged, page -> page.read().namespace()),
            SqlArray.texts(paged, page -> page.read().prefix()), SqlArray.texts(paged, page -> endOf(page.read().prefix())),
            SqlArray.texts(paged, page -> page.read().after()), integers(paged, page -> page.read().limit()),
            SqlArray.booleans(paged, page -> page.read().keysOnly()), tenant, namespaces(written), keys(written), KvReads.MAX_BYTES};
    }

    private static <T> SqlArray integers(List<T> rows, Function<T, Integer> column) {
        return new SqlArray("integer", rows.stream().map(column).toArray(Integer[]::new));
    }

    /** The first text, in byte order, behind all keys that start with the prefix. So an index finds them as a range. */
    static String endOf(String prefix) {
        int end = prefix.length();
        while (end > 0) {
            int last = prefix.codePointBefore(end);
            int start = end - Character.charCount(last);
            if (last < Character.MAX_CODE_POINT) {
                // surrogates have no UTF-8 form
                int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
                return prefix.substring(0, start) + Character.toString(next);
            }
            end = start;
        }
        return BEHIND_ALL_KEYS;
    }

    private static Loaded loaded(ResultSet row) throws SQLException {
        Instant now = Columns.instant(row, "now");
        String key = row.getString("key");
        return key == null ? new Loaded(now, -1, null) : new Loaded(now, row.getInt("place"),
            new Row(new KvKey(row.getString("namespace"), key), row.getString("value"), row.getLong("version"),
                Columns.instant(row, "expires_at"), Columns.instant(row, "created_at"), Columns.instant(row, "updated_at")));
    }

    private static KvState state(List<Loaded> loaded, List<Integer> reads, Map<KvKey, Long> versions) {
        Map<KvKey, Row> rows = new HashMap<>();
        Map<Integer, List<Row>> read = new HashMap<>();
        for (Loaded next : loaded) {
            if (next.row() != null && next.place() < 0) {
                rows.put(next.row().key(), next.row());
            } else if (next.row() != null) {
                read.computeIfAbsent(reads.get(next.place()), i -> new ArrayList<>()).add(next.row());
            }
        }
        return new KvState(loaded.get(0).now(), rows, read, versions);
    }

    /** Adds the statements that store and remove what was decided on the state. No two decisions may write the same key. */
    public void write(Pipeline pipeline, UUID tenant, KvState state, List<KvDecision> decisions) {
        remove(pipeline, tenant, decisions.stream().flatMap(decision -> decision.removed().stream()).toList());
        List<Row> stored = decisions.stream().flatMap(decision -> decision.stored().stream()).toList();
        if (!stored.isEmpty()) {
            pipeline.update(STORE, tenant, state.now(), SqlArray.texts(stored, row -> row.key().namespace()),
                SqlArray.texts(stored, row -> row.key().key()), SqlArray.texts(stored, Row::value),
                SqlArray.bigints(stored, row -> state.versions().get(row.key())), SqlArray.instants(stored, Row::expiresAt),
                SqlArray.instants(stored, Row::createdAt));
        }
    }

    /** Adds the statement that removes the rows which lock absent keys, if nothing of the operations is written. */
    public void unlock(Pipeline pipeline, UUID tenant, List<KeyOperation> operations, KvState state) {
        remove(pipeline, tenant, written(operations).stream().filter(key -> state.row(key).isEmpty()).toList());
    }

    private static void remove(Pipeline pipeline, UUID tenant, List<KvKey> keys) {
        if (!keys.isEmpty()) {
            pipeline.update(REMOVE, namespaces(keys), keys(keys), tenant);
        }
    }

    private static SqlArray namespaces(Collection<KvKey> keys) {
        return SqlArray.texts(keys, KvKey::namespace);
    }

    private static SqlArray keys(Collection<KvKey> keys) {
        return SqlArray.texts(keys, KvKey::key);
    }

    /**
     * Removes expired rows of all tenants, oldest expiry first. Skips locked rows: a call is writing them.
     *
     * @param skipped how many rows to leave out at the start
     * @return how many were removed, at most {@code max}
     */
    int removeExpired(int skipped, int max) {
        return change(REMOVE_EXPIRED, skipped, max).count();
    }
}
