package dev.lockstep.deadletter;

import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.deadletter.DeadLetterReasons.CoveredError;
import dev.lockstep.deadletter.DeadLetterViews.DeadLetterList;
import dev.lockstep.deadletter.DeadLetterViews.DeadLetterView;
import dev.lockstep.deadletter.DeadLetterViews.DeadLetters;
import dev.lockstep.deadletter.DeadLetterViews.TopError;
import dev.lockstep.deadletter.Signatures.Failure;
import dev.lockstep.message.MessageAttributes;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.rest.Window;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.queue.QueueFilter;
import dev.lockstep.step.Ack;
import dev.lockstep.timer.TimerPayload;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Reads and deletes dead letters. Their rows are locked last, after partitions. */
@ApplicationScoped
public class DeadLetterRepository extends PipelineRepository {
    // a partition may be gone before its dead letters
    private static final String ASKED = """
        from lockstep.dead_letter d
        join lockstep.queue q on q.id = d.queue_id
        left join lockstep.partition p on p.id = d.partition_id
        where q.tenant = ?""";

    /** An index has the order of failures for a queue only if its id is known before any join. */
    private static final String OF_QUEUE = "d.queue_id = (select id from lockstep.queue where name = ? and tenant = ?)";

    private static final String COUNT = "select count(*) as total\n" + ASKED;

    static final String BYTES =
        PayloadRows.MESSAGE + " + octet_length(transaction_id) + octet_length(error) + coalesce(octet_length(detail), 0)";

    /** A page ends early when its payloads have more bytes than the last parameter; the dead letter that crosses the limit is included. */
    private static final String PAGE = """
        select *
        from (select page.*, sum(octet_length(payload)) over (order by failed_at desc, id desc) - octet_length(payload) as before
              from (
                  select d.id, q.name as queue, p.name as partition, d.partition_id, d.message_created_at, d.consumer_group,
                         d.message_offset, d.message_id, d.transaction_id, d.payload, d.headers, d.error, d.skip_reason, d.retry_count,
                         d.detail, d.failed_at, d.priority, d.encrypted, d.partition_name, q.tenant
        """ + ASKED + """
            %s
                  order by d.failed_at desc, d.id desc
                  limit ? offset ?) page) summed
        where before < ?
        order by failed_at desc, id desc""";

    private static final String BY_IDS = """
        select d.id, q.name as queue, p.name as partition, d.partition_id, d.message_created_at, d.consumer_group, d.message_offset,
            d.message_id, d.transaction_id, d.trace_id, d.producer_sub, d.payload, d.headers, d.error, d.skip_reason, d.retry_count,
            d.detail, d.failed_at, d.priority, d.replay_of, d.encrypted, d.partition_name, q.tenant, q.encryption_enabled
        from unnest(?) with ordinality as a (id, place)
        cross join lateral (select * from lockstep.dead_letter where id = a.id offset 0) d
        cross join lateral (select name, tenant, encryption_enabled from lockstep.queue where id = d.queue_id offset 0) q
        left join lateral %s p on true
        where q.tenant = ?
        order by a.place""".formatted(Newest.of("lockstep.partition", "id", "d.partition_id"));

    private static final String UNREAD = """
        select 1
        from (select distinct queue_id, partition_id, consumer_group from lockstep.dead_letter where id = any (?)) d
        where d.consumer_group <> ?
          and not exists (select from lockstep.consumer_group g where g.queue_id = d.queue_id and g.name = d.consumer_group offset 0)
          and not exists (
              select from lockstep.cursor_key k where k.partition_id = d.partition_id and k.consumer_group = d.consumer_group offset 0)""";

    /** The oldest ones first; those that another transaction is writing or deleting are skipped. */
    private static final String OLDEST = """
        select d.id
        """ + ASKED + """
            %s
            order by d.failed_at, d.id
            limit ?
            for update of d skip locked""";

    private static final String NEWEST = """
        select d.reason, left(d.error, 1000) as error, d.consumer_group, d.retry_count, d.failed_at, pg_column_size(d.payload) as bytes
        from lockstep.dead_letter d
        join lockstep.queue q on q.id = d.queue_id
        where q.tenant = ?%s
        order by d.failed_at desc, d.id desc
        limit ?""";

    /** PostgreSQL's detail quotes the failing row, and the frames of a stack trace differ between calls, so neither tells errors apart. */
    private static final String ERRORS = """
        select min(error collate "C") as example, sum(letters)::bigint as letters, count(*) over () as kinds
        from (select error, count(*) as letters
              from (select left(d.error, 4000) as error %%s order by d.failed_at desc, d.id desc limit ?) newest
              group by error) d
        group by %s
        order by 2 desc, 1
        limit ?""".formatted(ReasonAddresses.uncut("regexp_replace(d.error, '\\n\\s+(Detail:|at) [^\\n]*', '', 'g')"));

    /** The detail has the causes between the frames of a stack trace, which do not count. Only a likely match pays for removing them. */
    private static final String CONTAINS = """
        (strpos(d.error, ?) > 0
         or strpos(d.detail, ?) > 0 and strpos(regexp_replace(d.detail, '^(at .*[0-9][)]$|Caused by: )', '', 'gn'), ?) > 0)""";

    private static final String COUNT_BY_QUEUE = """
        select q.name, count(*) as dead_letters
        from lockstep.queue q
        join lockstep.dead_letter d on d.queue_id = q.id and d.failed_at > ? and d.failed_at <= ?
        where q.tenant = ?%s
        group by q.name""";

    @Inject
    private PayloadCipher cipher;

    /**
     * Which dead letters are asked for; null = all. {@code from} is inclusive and {@code to} exclusive, both by the time of failure.
     *
     * @param reason as {@link DeadLetterReasons} has it
     * @param errorContains plain text that the error or one of its causes must contain
     * @param after only those that come later in the order of their failures
     */
    record Filter(String queue, String group, String partition, String reason, String errorContains, Instant from, Instant to,
                  List<UUID> ids, Place after) {
        Filter {
            SoughtText.check("errorContains", errorContains);
        }

        Filter(String queue, String group, String partition, String reason, String errorContains, Instant from, Instant to) {
            this(queue, group, partition, reason, errorContains, from, to, null, null);
        }

        static Filter ofIds(List<UUID> ids) {
            return new Filter(null, null, null, null, null, null, null, ids, null);
        }

        Filter behind(Place place) {
            return new Filter(queue, group, partition, reason, errorContains, from, to, ids, place);
        }

        Filter before(Instant end) {
            return new Filter(queue, group, partition, reason, errorContains, from, to != null && to.isBefore(end) ? to : end, ids, after);
        }

        /** For reading in the order of failures. */
        Conditions conditionsInOrder(UUID tenant) {
            return conditions().and(OF_QUEUE, queue, tenant);
        }

        /** Only the conditions that an index serves. */
        Conditions range(UUID tenant) {
            return idsAndTimes().and(OF_QUEUE, queue, tenant);
        }

        private Conditions idsAndTimes() {
            return new Conditions().and("d.id = any (?)", ids == null ? null : SqlArray.uuids(ids, id -> id))
                .and("d.failed_at >= ?", from).and("d.failed_at < ?", to);
        }

        Conditions conditions() {
            Conditions conditions = idsAndTimes();
            if (after != null) {
                conditions.and("(d.failed_at, d.id) > (?, ?)", after.failedAt(), after.id());
            }
            if (reason != null) {
                ReasonCode.filter(conditions, reason);
            }
            return conditions.and("q.name = ?", queue).and("d.consumer_group = ?", group).and("p.name = ?", partition)
                .and(CONTAINS, errorContains, errorContains, errorContains);
        }
    }

    /** A dead letter before its message is read. */
    record Sized(Place place, String group, long bytes) {
        static Sized of(ResultSet row) throws SQLException {
            return new Sized(new Place(Columns.instant(row, "failed_at"), Columns.uuid(row, "id")), row.getString("consumer_group"),
                row.getLong("bytes"));
        }

        static List<UUID> ids(List<Sized> all) {
            return all.stream().map(one -> one.place().id()).toList();
        }

        /** The ids, in parts that are small enough to be read at once. A large dead letter is a part by itself. */
        static List<List<UUID>> parts(List<Sized> all) {
            List<List<UUID>> parts = new ArrayList<>();
            long bytes = 0;
            for (Sized one : all) {
                bytes += one.bytes();
                if (parts.isEmpty() || bytes > Page.PAYLOAD_BYTES) {
                    parts.add(new ArrayList<>());
                    bytes = one.bytes();
                }
                parts.get(parts.size() - 1).add(one.place().id());
            }
            return parts;
        }
    }

    /** The place of a dead letter in the order of their failures. */
    record Place(Instant failedAt, UUID id) {
        /** @throws Refusal bad_request if the text is not one of {@link #text} */
        static Place of(String text) {
            int end = text.indexOf('/');
            Optional<Instant> at = end < 0 ? Optional.empty() : WireTime.parse(text.substring(0, end));
            return at.flatMap(instant -> Parameters.uuid(text.substring(end + 1)).map(id -> new Place(instant, id)))
                .orElseThrow(Place::refusal);
        }

        static Refusal refusal() {
            return new Refusal(ErrorCode.BAD_REQUEST, "after must be the next of an earlier response");
        }

        String text() {
            return WireTime.micros(failedAt) + "/" + id;
        }
    }

    /**
     * What a replay needs of a dead letter.
     *
     * @param partition null when the partition does not exist any more
     * @param payload decrypted; the envelope if no key opens it
     * @param whyUnreadable what helps in that case, otherwise null
     */
    public record Stored(UUID id, String queue, String partition, String group, String transactionId, UUID traceId, String producerSub,
                         String payload, String headers, Short priority, String replayOf, String whyUnreadable, boolean isEncrypted) {
        /** A replayed message does not expire, and begins a new trace context. */
        MessageAttributes attributes(boolean keepsTransactionId, boolean isForItsGroup) {
            return new MessageAttributes(traceId, producerSub, null, headers, priority == null ? null : Long.valueOf(priority), null, null,
                null, null, replayOf == null && !keepsTransactionId ? transactionId : replayOf, isForItsGroup ? group : null);
        }
    }

    DeadLetterList list(UUID tenant, Filter filter, Page page) {
        Conditions asked = filter.conditions();
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<Long> total = pipeline.query(COUNT + asked.sql(), row -> row.getLong("total"),
            asked.between(List.of(tenant)));
        PayloadRows<DeadLetterView> views = new PayloadRows<>(pipeline, PAGE.formatted(asked.sql()), BYTES, this::view,
            asked.between(List.of(tenant), page.limit(), page.offset(), Page.PAYLOAD_BYTES));
        run(pipeline);
        return new DeadLetterList(views.read(this), total.first().orElse(0L), page, null, null);
    }

    /** Empty if no key opens it. The envelope of a timer that was not decrypted when it failed may hold any bytes. */
    private Optional<String> payload(ResultSet row, String stored) throws SQLException {
        return !row.getBoolean("encrypted") ? Optional.of(stored) : cipher.decrypt(stored, place(row)).map(TimerPayload::ofDeadLetter);
    }

    /** What the payload of a row is bound to. */
    static PayloadCipher.Place place(ResultSet row) throws SQLException {
        return new PayloadCipher.Place(Columns.uuid(row, "tenant"), row.getString("queue"), row.getString("partition_name"),
            Columns.uuid(row, "message_id"));
    }

    private DeadLetterView view(ResultSet row, ReservedPayload reserved) throws SQLException {
        String stored = reserved.text();
        String payload = payload(row, stored).orElse(stored);
        return new DeadLetterView(Columns.uuid(row, "id"), row.getString("queue"), row.getString("partition"),
            row.getString("partition_id"), WireTime.micros(Columns.instant(row, "message_created_at")), row.getString("consumer_group"),
            row.getLong("message_offset"), Columns.uuid(row, "message_id"), row.getString("transaction_id"), payload,
            row.getString("error"), row.getString("detail"), row.getString("skip_reason"), row.getLong("retry_count"),
            WireTime.micros(Columns.instant(row, "failed_at")), row.getString("headers"), row.getObject("priority", Integer.class));
    }

    public long count(UUID tenant, String queue) {
        return entities.createQuery("select count(d) from DeadLetter d join Queue q on q.id = d.queueId "
                + "where q.tenant = :tenant and q.name = :queue", Long.class)
            .setParameter("tenant", tenant).setParameter("queue", queue).getSingleResult();
    }

    /** The dead letters of a queue, or with null of the tenant, and their partitions, counted. */
    public DeadLetters count(UUID tenant, String queue, List<TopError> errors) {
        Object[] counts = entities.createQuery("select count(d), count(distinct d.partitionId) from DeadLetter d "
            + "join Queue q on q.id = d.queueId where q.tenant = :tenant and (cast(:queue as String) is null or q.name = :queue)", Object[].class)
            .setParameter("tenant", tenant).setParameter("queue", queue).getSingleResult();
        return new DeadLetters((Long) counts[0], (Long) counts[1], errors);
    }

    /** How many dead letters of each queue were written in a window. Queues without any are absent. */
    public Map<String, Long> countByQueue(UUID tenant, QueueFilter filter, Window window) {
        Conditions asked = filter.conditions();
        Map<String, Long> counts = new HashMap<>();
        search(COUNT_BY_QUEUE.formatted(asked.sql()), row -> counts.put(row.getString("name"), row.getLong("dead_letters")),
            asked.between(List.of(window.from(), window.to(), tenant)));
        return counts;
    }

    /** The newest dead letters without their messages. */
    public List<Failure> newestFailures(UUID tenant, QueueFilter filter, long limit) {
        Conditions asked = filter.conditions();
        return search(withCodes(NEWEST.formatted(asked.sql())), row -> new Failure(reason(row),
            row.getString("consumer_group"), row.getLong("retry_count"), Columns.instant(row, "failed_at"), row.getLong("bytes")),
            asked.between(List.of(tenant), limit)).list();
    }

    /** Why the filter's dead letters failed. @param sample how many of the newest ones to read; @param limit of the reasons */
    DeadLetterReasons reasons(UUID tenant, Filter filter, int sample, long limit) {
        Conditions asked = filter.conditions();
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<Long> total = pipeline.query(COUNT + asked.sql(), row -> row.getLong("total"),
            asked.between(List.of(tenant)));
        Rows<DeadLetterReasons.Failure> failures = pipeline.query(
            withCodes("select q.name, d.consumer_group, d.reason, left(d.error, 1000) as error, d.failed_at\n" + ASKED + asked.sql()
                + " order by d.failed_at desc, d.id desc limit ?"), row -> new DeadLetterReasons.Failure(row.getString("name"),
                row.getString("consumer_group"), reason(row), row.getString("error"), Columns.instant(row, "failed_at")),
            asked.between(List.of(tenant), sample));
        run(pipeline);
        DeadLetterReasons reasons = DeadLetterReasons.of(total.first().orElse(0L), failures.list(), limit);
        if (filter.reason() == null) {
            return reasons;
        }
        record Found(CoveredError error, long kinds) {
        }
        Rows<Found> errors = search(ERRORS.formatted(ASKED + asked.sql()),
            row -> new Found(new CoveredError(row.getString("example"), row.getLong("letters")), row.getLong("kinds")),
            asked.between(List.of(tenant), sample, limit));
        return reasons.withErrors(errors.list().stream().map(Found::error).toList(), errors.first().map(Found::kinds).orElse(0L));
    }

    /** Looks for codes only in the rows that the limit of the query leaves. */
    private static String withCodes(String newestFirst) {
        return "select d.*, " + ReasonCode.SQL + " as code, " + ReasonAddresses.SQL + " as general from (" + newestFirst
            + ") d order by d.failed_at desc";
    }

    private static String reason(ResultSet row) throws SQLException {
        return ReasonCode.put(row.getString("general"), row.getString("code"));
    }

    /** How many dead letters the filter has. */
    public long count(UUID tenant, Filter filter) {
        Conditions asked = filter.conditions();
        return search(COUNT + asked.sql(), row -> row.getLong("total"), asked.between(List.of(tenant))).first().orElse(0L);
    }

    /** The filter's dead letters that failed first. */
    List<Sized> oldest(UUID tenant, Filter filter, int limit) {
        Conditions asked = filter.conditionsInOrder(tenant);
        return select("select d.failed_at, d.id, d.consumer_group, " + BYTES + " as bytes\n" + ASKED + asked.sql()
                + " order by d.failed_at, d.id limit ?", Sized::of, asked.between(List.of(tenant), limit)).list();
    }

    /** Those that still exist, in the order of the ids. */
    List<Stored> find(UUID tenant, List<UUID> ids) {
        return read(tenant, ids, this::stored);
    }

    private Stored stored(ResultSet row, ReservedPayload reserved) throws SQLException {
        String stored = reserved.text();
        Optional<String> payload = payload(row, stored);
        String text = payload.orElse(stored);
        return new Stored(Columns.uuid(row, "id"), row.getString("queue"), row.getString("partition"),
            row.getString("consumer_group"), row.getString("transaction_id"), Columns.uuid(row, "trace_id"), row.getString("producer_sub"),
            text, row.getString("headers"), row.getObject("priority", Short.class), row.getString("replay_of"),
            payload.isPresent() ? null : cipher.whyUnreadable(text),
            row.getBoolean("encrypted") || row.getBoolean("encryption_enabled"));
    }

    /** The same as responses show them. */
    List<DeadLetterView> show(UUID tenant, List<UUID> ids) {
        return read(tenant, ids, this::view);
    }

    private <T> List<T> read(UUID tenant, List<UUID> ids, ReservedPayload.Reader<T> reader) {
        return PayloadRows.read(this, new Pipeline(), BY_IDS, BYTES, reader, SqlArray.uuids(ids), tenant);
    }

    /** The queues of those of the dead letters that exist. */
    List<String> queuesOf(UUID tenant, List<UUID> ids) {
        return entities.createQuery("select distinct q.name from DeadLetter d join Queue q on q.id = d.queueId "
            + "where q.tenant = :tenant and d.id in :ids", String.class).setParameter("tenant", tenant).setParameter("ids", ids).getResultList();
    }

    /** The queues of the dead letters of a message. */
    List<String> queuesOf(UUID tenant, long partitionId, String transactionId) {
        return entities.createQuery("select distinct q.name from DeadLetter d join Queue q on q.id = d.queueId where q.tenant = :tenant and"
                + DeadLetterWriteRepository.OF_MESSAGE, String.class)
            .setParameter("tenant", tenant).setParameter("partition", partitionId).setParameter("txn", transactionId).getResultList();
    }

    /** The newest dead letter of a message. */
    Optional<UUID> newest(long partitionId, String transactionId) {
        return entities.createQuery("select d.id from DeadLetter d where " + DeadLetterWriteRepository.OF_MESSAGE
                + " order by d.failedAt desc, d.id desc", UUID.class)
            .setParameter("partition", partitionId).setParameter("txn", transactionId).setMaxResults(1).getResultStream().findFirst();
    }

    /** Whether the group of each dead letter still reads its queue, or the dead letter's partition. */
    boolean areRead(List<UUID> ids) {
        return select(UNREAD, row -> true, SqlArray.uuids(ids), Ack.QUEUE_MODE).count() == 0;
    }

    boolean exists(UUID id) {
        return entities.createQuery("select count(d) from DeadLetter d where d.id = :id", Long.class).setParameter("id", id)
            .getSingleResult() > 0;
    }

    /** Deletes at most so many of the filter's dead letters; returns how many. */
    int deleteSome(UUID tenant, Filter filter, int limit) {
        Conditions asked = filter.conditionsInOrder(tenant);
        return runAlone(pipeline -> DeadLetterWriteRepository.deleteSelected(pipeline, OLDEST.formatted(asked.sql()),
                asked.between(List.of(tenant), limit))).count();
    }
}
