package dev.lockstep.browse;

import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.queue.Queue;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lists and counts the messages that wait for the end of their delay. Nothing is locked. */
@NullMarked
@ApplicationScoped
public class DelayedBrowseRepository extends PipelineRepository {
    /** The delayed messages of a queue are counted up to this number. */
    public static final int MAX_COUNTED = 100_000;

    /** How many delayed messages the queue {@code q} has, up to {@value #MAX_COUNTED}. */
    public static final String COUNT = """
        (select count(*) from (
          select from lockstep.partition p
          cross join lateral (select from lockstep.delayed_message d where d.partition_id = p.id order by d.due_at limit %1$d) d
          where p.queue_id = q.id and p.has_delayed limit %1$d) counted)""".formatted(MAX_COUNTED);

    private static final String FOLLOWING = """
        select d.partition_id, d.due_at, d.message_id from lockstep.delayed_message d
        where d.partition_id = p.id and d.due_at >= a.due_at and (d.due_at, d.message_id) > (a.due_at, a.message_id) %s
        order by d.due_at, d.message_id limit %s""";

    /** Merges the partitions. The n soonest messages are in the n partitions that begin soonest, and none is later than those begin. */
    private static final String SOONEST = """
        with a as materialized (
          select coalesce(?::timestamptz, '-infinity') as due_at, ?::uuid as message_id, ?::bigint as most
        ), head as materialized (
          select p.id, d.due_at
          from a join lockstep.partition p on p.queue_id = ? and p.has_delayed
          cross join lateral (%s) d
          order by d.due_at, d.message_id limit (select most from a)
        ), page as materialized (
          select d.*
          from a
          cross join lateral (select case when count(*) = a.most then max(due_at) else 'infinity' end as due_at from head) latest
          cross join head p
          cross join lateral (%s) d
          order by d.due_at, d.message_id limit (select most from a))
        """.formatted(FOLLOWING.formatted("", 1), FOLLOWING.formatted("and d.due_at <= latest.due_at", "a.most"));

    private static final String ONE = """
        with page as materialized (
          select d.partition_id, d.due_at, d.message_id from lockstep.delayed_message d
          where d.message_id = ? and exists (select from lockstep.partition p where p.id = d.partition_id and p.queue_id = ? offset 0))
        """;

    /** The start of the page that fits into a response. The parameters are its most messages and bytes. */
    private static final String SHOWN = """
        select * from (
          select d.message_id, d.transaction_id, d.due_at, d.priority, d.expires_at, d.headers, d.encrypted, d.payload, d.partition_id,
            (select p.name from lockstep.partition p where p.id = d.partition_id) as partition, count(*) over () as found,
            row_number() over w as place, sum(%1$s) over w - (%1$s) as before
          from page g
          cross join lateral (select * from lockstep.delayed_message
            where partition_id = g.partition_id and due_at = g.due_at and message_id = g.message_id offset 0) d
          window w as (order by d.due_at, d.message_id)) counted
        where place <= ? and before < ?
        order by place""".formatted(PayloadRows.MESSAGE);

    @Inject
    private PayloadCipher cipher;

    /**
     * A page of delayed messages, the soonest first.
     *
     * @param next the {@code after} of the next page; null if this is the last
     */
    public record DelayedList(List<DelayedView> messages, @Nullable String next) {
    }

    /**
     * A delayed message.
     *
     * @param id as its push returned it
     * @param expiresAt null without a time to live
     */
    public record DelayedView(UUID id, String partition, String partitionId, String transactionId, String dueAt, int priority,
        @Nullable String expiresAt, @JsonRawValue String headers, @JsonRawValue String data) {
    }

    /** The place of a message in the list. */
    record After(@Nullable Instant dueAt, UUID id) {
        private static final Pattern FORM = Pattern.compile("([0-9]{1,17})_(.*)");

        static After of(@Nullable String text) {
            if (text == null || text.isEmpty()) {
                return new After(null, new UUID(0, 0));
            }
            Matcher parts = FORM.matcher(text);
            return (parts.matches() ? Parameters.uuid(parts.group(2)) : Optional.<UUID>empty())
                .map(id -> new After(Instant.EPOCH.plus(Long.parseLong(parts.group(1)), ChronoUnit.MICROS), id))
                .orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST, "after must be the next of an earlier response"));
        }

        private static String text(Instant dueAt, UUID id) {
            return (dueAt.getEpochSecond() * 1_000_000 + dueAt.getNano() / 1000) + "_" + id;
        }
    }

    private record Row(DelayedView view, @Nullable String next) {
    }

    DelayedList list(Queue queue, After after, long limit) {
        return read(queue, SOONEST, after.dueAt(), after.id(), limit + 1, queue.id(), limit, Page.PAYLOAD_BYTES);
    }

    DelayedList find(Queue queue, UUID id) {
        return read(queue, ONE, id, queue.id(), 1, Page.PAYLOAD_BYTES);
    }

    private DelayedList read(Queue queue, String page, @Nullable Object... values) {
        List<Row> rows = PayloadRows.read(this, new Pipeline(), page + SHOWN, MessageRowRepository.BYTES,
            (row, payload) -> row(queue, row, payload.text()), values);
        return new DelayedList(rows.stream().map(Row::view).toList(), rows.isEmpty() ? null : rows.getLast().next());
    }

    private Row row(Queue queue, ResultSet row, String stored) throws SQLException {
        UUID id = Columns.uuid(row, "message_id");
        Instant dueAt = Columns.instant(row, "due_at");
        String partition = row.getString("partition");
        String payload = !row.getBoolean("encrypted") ? stored
            : cipher.decryptJson(stored, new PayloadCipher.Place(queue.tenant(), queue.name(), partition, id));
        DelayedView view = new DelayedView(id, partition, row.getString("partition_id"), row.getString("transaction_id"),
            WireTime.micros(dueAt), Objects.requireNonNullElse(row.getObject("priority", Integer.class), Push.DEFAULT_PRIORITY),
            WireTime.micros(Columns.instant(row, "expires_at")), Objects.requireNonNullElse(row.getString("headers"), "{}"), payload);
        return new Row(view, row.getLong("place") < row.getLong("found") ? After.text(dueAt, id) : null);
    }
}
