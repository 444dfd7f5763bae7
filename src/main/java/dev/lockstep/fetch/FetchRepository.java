package dev.lockstep.fetch;

import dev.lockstep.fetch.FetchRequest.Changed;
import dev.lockstep.fetch.FetchRequest.Fetch;
import dev.lockstep.fetch.FetchRequest.Lookup;
import dev.lockstep.fetch.FetchRequest.Read;
import dev.lockstep.fetch.ResponseLimit.Size;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads partitions by offset. Locks nothing, and no group notices it. */
@ApplicationScoped
public class FetchRepository extends PipelineRepository {
    static final int MAX_MESSAGES = 10_000;

    /** Follows a set of {@code asked (queue, partition, …, place)}: its queues and partitions, null if they do not exist. */
    private static final String PARTITIONS = """
        left join lockstep.queue q on q.tenant = ? and q.name = asked.queue
        left join lateral %s p on true""".formatted(Newest.of("lockstep.partition", "queue_id, name", "q.id, asked.partition"));

    /** The size of a payload is known without reading it. The first message of an entry is returned whatever its size. */
    private static final String MESSAGES = """
        from unnest(?, ?, ?, ?, ?) with ordinality as asked (queue, partition, from_offset, last_offset, bytes, place)
        """ + PARTITIONS + """

        left join lateral (
            select s.*
            from (select n.*, sum(octet_length(n.payload) + coalesce(octet_length(n.headers), 0))
                    over (order by n.message_offset rows between unbounded preceding and 1 preceding) as before
                  from lockstep.message n
                  where n.partition_id = p.id and n.message_offset between asked.from_offset and asked.last_offset
                    and asked.from_offset >= p.log_start
                  order by n.message_offset
                  limit ?) s
            where coalesce(s.before, 0) < asked.bytes) m on true
        order by asked.place, m.message_offset""";

    private static final String READ = """
        select asked.place, q.id as queue_id, coalesce(p.next_offset, 0) as next_offset, coalesce(p.log_start, 0) as log_start,
               m.message_offset, m.message_id, m.transaction_id, m.payload, m.headers, m.encrypted, m.created_at
        """ + MESSAGES;

    private static final String SIZES = """
        select * from (
            select asked.place, m.message_offset, row_number() over (partition by asked.place order by m.message_offset) as turn,
                   octet_length(m.payload) + coalesce(octet_length(m.headers), 0) + octet_length(to_json(m.transaction_id)::text) as bytes
            %s) s
        where s.message_offset is not null""".formatted(MESSAGES);

    private static final String LOOK_UP = """
        select asked.place, q.id as queue_id, coalesce(p.next_offset, 0) as next_offset, coalesce(p.log_start, 0) as log_start,
               m.message_offset, m.created_at
        from unnest(?, ?, ?) with ordinality as asked (queue, partition, since, place)
        """ + PARTITIONS + """

        left join lockstep.message m on m.partition_id = p.id
             and m.message_offset = lockstep.first_offset_since(p.id, p.log_start, p.next_offset, asked.since)
        order by asked.place""";

    /**
     * No message gets visible any more whose created_at is at or before this instant: a push takes the time after its transaction has
     * begun. A transaction that has written nothing for a minute only reads, for example a backup.
     */
    private static final String SAFE_TIME = """
        select least(clock_timestamp(), min(a.xact_start)) - interval '1 microsecond' as safe_time
        from pg_stat_activity a
        where a.datname = current_database() and a.pid <> pg_backend_pid()
          and (a.backend_xid is not null or a.xact_start > clock_timestamp() - interval '1 minute')""";

    /** One row more than the limit shows that there is another page. */
    private static final String CHANGED = """
        select asked.place, q.id as queue_id, p.id, p.name, p.next_offset, p.log_start, p.written_at
        from unnest(?, ?, ?, ?) with ordinality as asked (queue, since, after, size, place)
        left join lockstep.queue q on q.tenant = ? and q.name = asked.queue
        left join lateral (
            select w.*
            from (select v.*, case when v.next_offset > 0 then v.last_created_at else v.created_at end as written_at
                  from lockstep.partition v
                  where v.queue_id = q.id and (asked.after is null or v.name > asked.after)) w
            where asked.since is null or w.written_at >= asked.since
            order by w.name
            limit asked.size + 1) p on true
        order by asked.place, p.name""";

    /** @param payload JSON text */
    record Message(long offset, String transactionId, String payload, Instant createdAt, String headers) {
    }

    /**
     * A partition as it was read.
     *
     * @param queueId null if the queue does not exist. A partition that does not exist is an empty one
     * @param messages in order
     * @param isCut whether they end before a payload that this node cannot decrypt
     */
    record PartitionRead(Long queueId, long nextOffset, long logStart, List<Message> messages, boolean isCut) {
    }

    /**
     * @param queueId null if the queue does not exist
     * @param offset of the first message since the instant, null if there is none
     */
    record Found(Long queueId, long nextOffset, long logStart, Long offset, Instant createdAt) {
    }

    record ChangedPartition(long id, String name, long nextOffset, long logStart, Instant writtenAt) {
    }

    /** @param queueId null if the queue does not exist */
    record ChangedPage(Long queueId, List<ChangedPartition> partitions, boolean hasMore) {
    }

    /** @param safeTime a later call returns every message up to this instant */
    record ChangedPages(Instant safeTime, List<ChangedPage> pages) {
    }

    @Inject
    private PayloadCipher cipher;

    /** Reads partitions, at most {@value #MAX_MESSAGES} messages in all. Returns one result for each read, in order. */
    List<PartitionRead> read(UUID tenant, Fetch fetch) {
        List<Read> reads = fetch.reads();
        List<Long> lastOffsets = Collections.nCopies(reads.size(), Long.MAX_VALUE);
        if (fetch.maxBytes() != FetchRequest.NO_LIMIT) {
            List<Size> sizes = select(SIZES, row -> new Size(row.getInt("place") - 1, row.getLong("turn"), row.getLong("message_offset"),
                row.getLong("bytes")), parameters(tenant, reads, lastOffsets)).list();
            lastOffsets = ResponseLimit.lastOffsets(reads, sizes, fetch.maxBytes());
        }
        return read(tenant, reads, lastOffsets);
    }

    private List<PartitionRead> read(UUID tenant, List<Read> reads, List<Long> lastOffsets) {
        PartitionRead[] results = new PartitionRead[reads.size()];
        Pipeline pipeline = new Pipeline();
        PayloadRows<Void> rows = new PayloadRows<>(pipeline, READ, PayloadRows.MESSAGE, (row, payload) -> {
            int place = row.getInt("place") - 1;
            if (results[place] == null) {
                results[place] = new PartitionRead(Columns.longOrNull(row, "queue_id"), row.getLong("next_offset"), row.getLong("log_start"),
                    new ArrayList<>(), false);
            }
            PartitionRead found = results[place];
            if (row.getString("transaction_id") != null && !found.isCut()) {
                message(row, payload.text(), tenant, reads.get(place)).ifPresentOrElse(found.messages()::add, () -> results[place] =
                    new PartitionRead(found.queueId(), found.nextOffset(), found.logStart(), found.messages(), true));
            }
            return null;
        }, parameters(tenant, reads, lastOffsets));
        run(pipeline);
        rows.read(this);
        return Arrays.asList(results);
    }

    private static Object[] parameters(UUID tenant, List<Read> reads, List<Long> lastOffsets) {
        return new Object[] {SqlArray.texts(reads, Read::queue), SqlArray.texts(reads, Read::partition), SqlArray.bigints(reads, Read::offset),
            SqlArray.bigints(lastOffsets), SqlArray.bigints(reads, Read::maxBytes), tenant,
            Math.max(1, MAX_MESSAGES / Math.max(1, reads.size()))};
    }

    private Optional<Message> message(ResultSet row, String stored, UUID tenant, Read read) throws SQLException {
        Optional<String> payload = row.getBoolean("encrypted") ? cipher.decryptForConsumer(stored,
            new PayloadCipher.Place(tenant, read.queue(), read.partition(), Columns.uuid(row, "message_id"))) : Optional.of(stored);
        return payload.isEmpty() ? Optional.empty() : Optional.of(new Message(row.getLong("message_offset"),
            row.getString("transaction_id"), payload.get(), Columns.instant(row, "created_at"), row.getString("headers")));
    }

    /** Returns one result for each lookup, in order. */
    List<Found> find(UUID tenant, List<Lookup> lookups) {
        return select(LOOK_UP, row -> new Found(Columns.longOrNull(row, "queue_id"), row.getLong("next_offset"),
            row.getLong("log_start"), Columns.longOrNull(row, "message_offset"), Columns.instant(row, "created_at")),
            SqlArray.texts(lookups, Lookup::queue), SqlArray.texts(lookups, Lookup::partition), SqlArray.instants(lookups, Lookup::since),
            tenant)
            .list();
    }

    /** Lists partitions in the order of their names. Returns one page for each entry, in order. */
    ChangedPages changed(UUID tenant, List<Changed> entries) {
        ChangedPage[] pages = new ChangedPage[entries.size()];
        Pipeline pipeline = new Pipeline();
        Rows<Instant> safeTime = pipeline.query(SAFE_TIME, row -> Columns.instant(row, "safe_time"));
        pipeline.query(CHANGED, row -> {
            int place = row.getInt("place") - 1;
            ChangedPage page = pages[place] == null ? new ChangedPage(Columns.longOrNull(row, "queue_id"), new ArrayList<>(), false) : pages[place];
            if (page.partitions().size() == entries.get(place).limit()) {
                page = new ChangedPage(page.queueId(), page.partitions(), true);
            } else if (row.getString("name") != null) {
                page.partitions().add(new ChangedPartition(row.getLong("id"), row.getString("name"), row.getLong("next_offset"),
                    row.getLong("log_start"), Columns.instant(row, "written_at")));
            }
            pages[place] = page;
            return null;
        }, SqlArray.texts(entries, Changed::queue), SqlArray.instants(entries, Changed::since), SqlArray.texts(entries, Changed::after),
            SqlArray.bigints(entries, entry -> (long) entry.limit()), tenant);
        run(pipeline);
        return new ChangedPages(safeTime.first().orElseThrow(), Arrays.asList(pages));
    }
}
