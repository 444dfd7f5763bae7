package dev.lockstep.storage;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how much data the tables hold. The size of their files does not say that, because it stays when rows are deleted. So the live
 * rows of some pages are weighed, without reading their large values.
 */
@NullMarked
@ApplicationScoped
public class StorageRepository extends PipelineRepository {
    /** Whether {@code c} of {@code pg_class} is a table with data of this cell. */
    static final String IS_DATA = """
        c.relnamespace = (select relnamespace from pg_class where oid = 'lockstep.message'::regclass)
        and c.relkind = 'r' and c.relpersistence = 'p'""";

    /** A smaller table counts with its files. */
    private static final long SMALLEST_SAMPLED = 1_000_000;
    private static final double SAMPLE_BYTES = 4_000_000;

    /** A row has a header of 32 bytes, and some 50 in each index. */
    private static final String TABLES = """
        select c.relname, quote_ident(c.relname) as address, pg_total_relation_size(c.oid) as files, pg_relation_size(c.oid) as heap,
               (select 32 + 50 * count(*) from pg_index i where i.indrelid = c.oid)
                   || (select string_agg(format(' + coalesce(pg_column_size(%I), 0)', a.attname), '')
                       from pg_attribute a where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped) as row_bytes
        from pg_class c
        where\s""" + IS_DATA;

    private static final String SAMPLE = "sum(%s) as bytes from lockstep.%s tablesample system (?::real) repeatable (0)";

    private static final String QUEUES = """
        select q.tenant, q.name, sum(s.bytes)::bigint as bytes,
               bool_or(lockstep.retention_age(q.retention_enabled, q.retention_seconds, q.completed_retention_seconds,
                                              q.max_wait_time_seconds) is null
                   and exists (select from lockstep.cursor c where c.partition_id = p.id
                               and (c.committed >= p.log_start or c.marks is not null))) as keeps_settled
        from (select partition_id, %s group by partition_id) s
        join lockstep.partition p on p.id = s.partition_id
        join lockstep.queue q on q.id = p.queue_id
        group by q.tenant, q.name
        order by bytes desc, q.name""";

    private static final String GROWTH = """
        select ((? - used_bytes) * 86400.0 / extract(epoch from statement_timestamp() - sampled_at))::bigint as per_day
        from lockstep.storage_sample where sampled_at < statement_timestamp() - interval '10 minutes' order by sampled_at limit 1""";

    private static final String RECORD = """
        insert into lockstep.storage_sample (sampled_at, used_bytes)
        select clock_timestamp(), ?
        where not exists (select from lockstep.storage_sample where sampled_at > statement_timestamp() - interval '10 minutes')
        on conflict do nothing""";

    private static final String FORGET = "delete from lockstep.storage_sample where sampled_at < statement_timestamp() - interval '1 day'";

    /** The bytes of a table's rows, and of its files. Both include its indexes. */
    public record TableUsage(String table, long usedBytes, long fileBytes) {
    }

    /** The bytes of a queue's messages, and whether it has settled ones and no rule that deletes them. */
    public record QueueUsage(String queue, long usedBytes, boolean keepsSettled) {
    }

    /** What a cell stores, the largest first. The growth is that of up to a day, and null in the first ten minutes. */
    record Measurement(long usedBytes, long fileBytes, @Nullable Long growthPerDay, List<TableUsage> tables,
                       Map<UUID, List<QueueUsage>> queues) {
    }

    private record Relation(String name, String address, long files, long heap, String rowBytes) {
        double share() {
            return Math.min(1, SAMPLE_BYTES / heap);
        }

        String sample() {
            return SAMPLE.formatted(rowBytes, address);
        }

        long scaled(long sampled) {
            return Math.min(files, Math.round(sampled / share()));
        }
    }

    Measurement measure() {
        List<Relation> relations = search(TABLES, row -> new Relation(row.getString("relname"), row.getString("address"),
            row.getLong("files"), row.getLong("heap"), row.getString("row_bytes"))).list();
        List<TableUsage> tables = relations.stream().map(table -> new TableUsage(table.name(), used(table), table.files()))
            .sorted(Comparator.comparingLong(TableUsage::usedBytes).reversed()).toList();
        long used = tables.stream().mapToLong(TableUsage::usedBytes).sum();
        return new Measurement(used, tables.stream().mapToLong(TableUsage::fileBytes).sum(),
            search(GROWTH, row -> row.getLong("per_day"), used).list().stream().findFirst().orElse(null), tables,
            queues(relations.stream().filter(table -> table.name().equals("message")).findFirst().orElseThrow()));
    }

    private long used(Relation table) {
        return table.files() < SMALLEST_SAMPLED ? table.files()
            : search("select " + table.sample(), row -> table.scaled(row.getLong("bytes")), 100 * table.share()).list().getFirst();
    }

    /** A table without pages is empty, or on another machine, where all of it would be read. */
    private Map<UUID, List<QueueUsage>> queues(Relation messages) {
        if (messages.heap() == 0) {
            return Map.of();
        }
        return searchQueues(QUEUES.formatted(messages.sample()), row -> Map.entry(Columns.uuid(row, "tenant"),
                new QueueUsage(row.getString("name"), messages.scaled(row.getLong("bytes")), row.getBoolean("keeps_settled"))),
            100 * messages.share()).list().stream()
            .collect(Collectors.groupingBy(Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** Keeps the size for later comparison, unless there is a recent one. Returns whether it did. */
    boolean remember(long usedBytes) {
        Pipeline pipeline = Pipeline.ofSearches();
        pipeline.update(FORGET);
        Rows<Void> recorded = pipeline.update(RECORD, usedBytes);
        run(pipeline);
        return recorded.count() > 0;
    }
}
