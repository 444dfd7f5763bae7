package dev.lockstep.jobs;

import dev.lockstep.filter.Finding;
import dev.lockstep.filter.MessageFilter;
import dev.lockstep.group.Backlog;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.jobs.WalkPosition.DelayedKey;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Scans the messages of a queue that some group has not finished, and applies a filter. Takes no locks, and reads 2 MB at a time. */
@NullMarked
@ApplicationScoped
public class WalkRepository extends PipelineRepository {
    private static final long PAGE_BYTES = 2L * 1024 * 1024;

    private static final String QUEUE = """
        select q.id, q.public_id, (select count(*) from lockstep.consumer_group g where g.queue_id = q.id) as groups,
            coalesce((select id from lockstep.partition order by id desc limit 1), 0) as newest_partition
        from lockstep.queue q where q.tenant = ? and q.name = ?""";

    /** The consumer groups of the partition {@code p}. {@code began} is the first offset that a group has been able to receive. */
    private static final String READERS = Sql.of("""
        (select r.name, c.partition_id, c.consumer_group, c.committed, c.scanned, c.marks, n.after_mark,
             case when c.committed is null then n.after_mark else least(c.seek_offset, coalesce(c.start_offset, 0)) end as began
         from (select consumer_group as name from lockstep.cursor_key where partition_id = p.id
               union
               select name from lockstep.consumer_group where queue_id = p.queue_id) r
         left join lateral (select * from lockstep.consumer_group where queue_id = p.queue_id and name = r.name offset 0) g on true
         left join lateral ${cursor} c on true
         cross join lateral (select ${afterMark} as after_mark offset 0) n)""")
        .with("cursor", Newest.narrow("lockstep.cursor", "partition_id, consumer_group", "p.id, r.name", "partition_id", "consumer_group",
            "committed", "scanned", "marks", "start_offset", "seek_offset"))
        .with("afterMark", Backlog.AFTER_MARK)
        .text();

    private static final String PARTITIONS = Sql.of("""
        select p.name, p.next_offset,
            p.has_delayed and exists (select from lockstep.delayed_message d where d.partition_id = p.id offset 0) as has_delayed,
            p.log_start < p.next_offset and (
                select coalesce(bool_or(c.scanned is not null or c.after_mark < p.next_offset) or min(c.began) > p.log_start, true)
                from ${readers} c) as is_awaited, p.id
        from (select * from lockstep.partition where queue_id = ? and name > ? order by name limit ?) p
        order by p.name""")
        .with("readers", READERS)
        .text();

    private static final String CURRENT_PARTITION = Sql.of("""
        (select p.* from (select ?::bigint as queue_id, ?::text as name) w cross join lateral ${partition} p where p.id <= ?)""")
        .with("partition", Newest.of("lockstep.partition", "queue_id, name", "w.queue_id, w.name"))
        .text();

    private static final String END_OF_LOG =
        Sql.of("select p.next_offset from ${partition} p").with("partition", CURRENT_PARTITION).text();

    /** Returns the first of some rows, until their bytes fill a page. */
    private static final Sql LIMITED_BY_BYTES = Sql.of("""
        select *
        from (select m.*, sum(coalesce(octet_length(m.payload), 0) + coalesce(octet_length(m.headers), 0)
                  + coalesce(octet_length(m.transaction_id), 0)) over (order by ${order} rows between unbounded preceding and 1 preceding)
                  as bytes_before, count(*) over () as found
              from (${rows}) m) m
        where coalesce(bytes_before, 0) < ${pageBytes} order by ${order}""")
        .with("pageBytes", PAGE_BYTES);

    private static final String DELAYED_ROWS = Sql.of("""
        select d.partition_id, -1::bigint as message_offset, d.due_at, d.message_id, d.transaction_id, d.headers, d.encrypted,
            case when a.reads_payload then d.payload end as payload, false as is_copy
        from (select ?::timestamptz as due_at, ?::uuid as message_id, ?::bigint as most, ?::boolean as reads_payload) a
        cross join ${partition} p
        cross join lateral (select * from lockstep.delayed_message d
                            where d.partition_id = p.id and (d.due_at, d.message_id) < (a.due_at, a.message_id)
                            order by d.due_at desc, d.message_id desc limit a.most) d""")
        .with("partition", CURRENT_PARTITION)
        .text();
    private static final String DELAYED = LIMITED_BY_BYTES.with("rows", DELAYED_ROWS).with("order", "due_at desc, message_id desc").text();

    /**
     * The next offsets that may be unfinished: those before the start of every group, after the slowest group's position, still open, or
     * overtaken by a higher priority. A row has no message if that is cancelled, or if all groups have settled it. So one old retry does
     * not make the scan read everything that has finished since.
     */
    private static final String LOG_ROWS = Sql.of("""
        select a.id as partition_id, k.message_offset, null::timestamptz as due_at, m.message_id,
            coalesce(m.replay_of, m.transaction_id) as transaction_id, m.headers, m.encrypted,
            case when a.reads_payload then m.payload end as payload, m.replay_of is not null or m.only_group is not null as is_copy
        from a
        cross join lateral (select coalesce(min(began), 0) as began, min(after_mark) as after_mark from reader) r
        cross join lateral (
            (select message_offset from lockstep.message
             where partition_id = a.id and message_offset >= a.first and message_offset < least(a.until, r.began)
             order by message_offset limit a.most)
            union
            (select message_offset from lockstep.message
             where partition_id = a.id and message_offset >= greatest(a.first, r.after_mark) and message_offset < a.until
             order by message_offset limit a.most)
            union
            select o.message_offset from reader c cross join lateral (
                select message_offset from lockstep.open_message
                where partition_id = c.partition_id and consumer_group = c.consumer_group and message_offset >= a.first
                  and message_offset < a.until order by message_offset limit a.most) o
            union
            select m.message_offset from reader c cross join lateral ${overtaken} where m.message_offset < a.until
            order by 1 limit a.most) k
        left join lateral (
            select * from lockstep.message m
            where m.partition_id = a.id and m.message_offset = k.message_offset and ${isNotCancelled}
              and (m.message_offset < r.began or not exists (select from reader) or exists (
                  select from reader c
                  where coalesce(m.only_group = c.name, true) and not coalesce(${hasSettled}, m.message_offset < c.after_mark)))
            offset 0) m on true""")
        .with("overtaken", SharedCursors.overtaken("c", "a.first - 1", "order by m.message_offset + 0 limit a.most"))
        .with("isNotCancelled", CancellationRepository.isNotCancelled("m"))
        .with("hasSettled", SharedCursors.hasSettled("c", "m"))
        .text();

    private static final String LOG = Sql.of("""
        with a as materialized (
            select p.*, greatest(w.first, p.log_start) as first, w.until, w.most, w.reads_payload
            from (select ?::bigint as first, ?::bigint as until, ?::bigint as most, ?::boolean as reads_payload) w cross join ${partition} p
        ), reader as materialized (
            select c.* from a p cross join lateral ${readers} c
        )
        ${page}""")
        .with("partition", CURRENT_PARTITION)
        .with("readers", READERS)
        .with("page", LIMITED_BY_BYTES.with("rows", LOG_ROWS).with("order", "message_offset").text())
        .text();

    /** A queue, and the filter for its messages. */
    record Search(UUID tenant, String queue, long queueId, MessageFilter filter) {
    }

    /** @param groups the number of registered consumer groups */
    record FoundQueue(long id, UUID publicId, long groups, long newestPartition) {
    }

    /** @param hasUnfinished false if all groups are done with its log */
    record Partition(long id, String name, long end, boolean hasDelayed, boolean hasUnfinished) {
    }

    /** The result of applying the filter to a message. */
    sealed interface Verdict {
    }

    /** @param offset negative while the message is delayed */
    record Matched(Match match, String partition, long offset, boolean isCopy) implements Verdict {
    }

    /** The verdict depends on a payload that cannot be decrypted. */
    record Unreadable() implements Verdict {
    }

    record NotMatched() implements Verdict {
    }

    /**
     * A message that the scan has read.
     *
     * @param next the position after it
     * @param isLast whether it is the last delayed message, or the last of the log
     */
    record Scanned(Verdict verdict, WalkPosition next, boolean isLast, Optional<UUID> messageId) {
    }

    @Inject
    private PayloadCipher cipher;

    Optional<FoundQueue> queue(UUID tenant, String name) {
        return select(QUEUE, row -> new FoundQueue(row.getLong("id"), Columns.uuid(row, "public_id"), row.getLong("groups"),
            row.getLong("newest_partition")), tenant, name).first();
    }

    /** The next partitions by name. */
    List<Partition> partitions(Search search, String after, long limit) {
        return select(PARTITIONS, row -> new Partition(row.getLong("id"), row.getString("name"), row.getLong("next_offset"),
            row.getBoolean("has_delayed"), row.getBoolean("is_awaited")), search.queueId(), after, limit).list();
    }

    /** Zero if the partition is gone. */
    long endOfLog(Search search, WalkPosition at) {
        return select(END_OF_LOG, row -> row.getLong("next_offset"), search.queueId(), at.partition(), at.newestPartition()).first()
            .orElse(0L);
    }

    /** The next delayed messages. */
    List<Scanned> delayed(Search search, WalkPosition at, long limit) {
        return PayloadRows.judge(this, DELAYED, PayloadRows.MESSAGE, (row, payload) -> scanned(row, payload, search, limit,
                at.afterDelayed(new DelayedKey(Columns.instant(row, "due_at"), Columns.uuid(row, "message_id")))), at.delayed().dueAt(),
            at.delayed().messageId(), limit, search.filter().readsPayload(), search.queueId(), at.partition(), at.newestPartition());
    }

    /** The next messages of the log. */
    List<Scanned> log(Search search, WalkPosition at, long limit) {
        return PayloadRows.judge(this, LOG, PayloadRows.MESSAGE,
            (row, payload) -> scanned(row, payload, search, limit, at.inLog(row.getLong("message_offset") + 1, at.end())), at.offset(),
            at.end(), limit, search.filter().readsPayload(), search.queueId(), at.partition(), at.newestPartition());
    }

    private Scanned scanned(ResultSet row, ReservedPayload payload, Search search, long limit, WalkPosition next) throws SQLException {
        Optional<UUID> id = Optional.ofNullable(Columns.uuid(row, "message_id"));
        return new Scanned(id.isPresent() ? evaluate(row, payload, search, next.partition(), id.get()) : new NotMatched(), next,
            row.getRow() == row.getLong("found") && row.getRow() < limit, id);
    }

    private Verdict evaluate(ResultSet row, ReservedPayload payload, Search search, String partition, UUID id) throws SQLException {
        String stored = payload.textOrNull();
        Map<String, String> headers = MessageHeaders.ofText(row.getString("headers"));
        String plain = stored == null || !row.getBoolean("encrypted") ? stored
            : cipher.decrypt(stored, new PayloadCipher.Place(search.tenant(), search.queue(), partition, id))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse(null);
        String transactionId = row.getString("transaction_id");
        return switch (Finding.of(search.filter(), new MessageFilter.Subject(search.queue(), partition, transactionId, headers, plain))) {
            case MATCH -> new Matched(new Match(row.getLong("partition_id"), transactionId, id), partition, row.getLong("message_offset"),
                row.getBoolean("is_copy"));
            case NO_MATCH -> new NotMatched();
            case UNREADABLE -> new Unreadable();
        };
    }
}
