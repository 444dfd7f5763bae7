package dev.lockstep.archive;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads and deletes the copies of messages that handlers have archived. */
@NullMarked
@ApplicationScoped
public class ArchiveRepository extends PipelineRepository {
    /** With {@code in}, PostgreSQL may read the whole table to join it with the ids. */
    private static final String DELETE = """
        delete from lockstep.message_archive
        where id = any (array(select id from lockstep.message_archive where %s for update skip locked))""";

    /** Parameters are a tenant and the most rows to delete. */
    public static final String PURGE_ARCHIVE = DELETE.formatted("tenant = ? limit ?");

    /** The message that crosses the limit of bytes is the last one. One row more than the limit shows that there is another page. */
    private static final String PAGE = """
        select id, queue_name, partition_name, message_offset, consumer_group, message_id, transaction_id, trace_id, producer_sub,
            encrypted, payload, headers, message_created_at, archived_at, has_more
        from (select a.*, sum(octet_length(payload)) over w - octet_length(payload) as before, lead(id) over w is not null as has_more
              from (select * from lockstep.message_archive where tenant = ?%s order by archived_at desc, id desc limit ?) a
              window w as (order by archived_at desc, id desc)) summed
        where before < ?
        order by archived_at desc, id desc
        limit ?""";

    @Inject
    private PayloadCipher cipher;

    /** Which messages of a queue are meant. They were archived at {@code from} or later, and before {@code to}. */
    record Selection(String queue, @Nullable String transactionId, @Nullable Instant from, @Nullable Instant to) {
        Selection since(Instant later) {
            return new Selection(queue, transactionId, later, to);
        }

        private Conditions conditions() {
            return new Conditions().and("queue_name = ?", queue).and("transaction_id = ?", transactionId).and("archived_at >= ?", from)
                .and("archived_at < ?", to);
        }
    }

    /** An archived message. {@code createdAt} is when it was pushed. */
    public record ArchiveEntry(String id, String queue, String partition, long offset, String consumerGroup, UUID messageId,
                               String transactionId, @JsonRawValue String payload,
                               @JsonInclude(JsonInclude.Include.NON_NULL) @JsonRawValue @Nullable String headers, @Nullable UUID traceId,
                               @Nullable String producerSub, String createdAt, String archivedAt) {
    }

    /** The newest first. {@code next} is the {@code after} of the next page, null on the last one. */
    public record ArchivePage(List<ArchiveEntry> messages, @Nullable String next) {
    }

    private record Found(ArchiveEntry entry, boolean hasMore) {
    }

    ArchivePage list(UUID tenant, Selection selection, @Nullable String after, long limit) {
        Conditions asked = selection.conditions();
        if (after != null) {
            if (!after.matches("[^/]+/[0-9]{1,18}")) {
                throw new Refusal(ErrorCode.BAD_REQUEST, "after must be the next of an earlier response");
            }
            String[] parts = after.split("/", 2);
            asked.and("(archived_at, id) < (?, ?)", WireTime.read("after", parts[0]), Long.valueOf(parts[1]));
        }
        List<Found> found = PayloadRows.read(this, Pipeline.ofSearches(), PAGE.formatted(asked.sql()), PayloadRows.MESSAGE,
            (row, payload) -> new Found(entry(row, payload.text(), tenant), row.getBoolean("has_more")),
            asked.between(List.of(tenant), limit + 1, Page.PAYLOAD_BYTES, limit));
        return new ArchivePage(found.stream().map(Found::entry).toList(), found.stream().reduce((earlier, last) -> last)
            .filter(Found::hasMore).map(last -> last.entry().archivedAt() + "/" + last.entry().id()).orElse(null));
    }

    private ArchiveEntry entry(ResultSet row, String stored, UUID tenant) throws SQLException {
        PayloadCipher.Place place = new PayloadCipher.Place(tenant, row.getString("queue_name"), row.getString("partition_name"),
            Columns.uuid(row, "message_id"));
        return new ArchiveEntry(row.getString("id"), place.queue(), place.partition(), row.getLong("message_offset"),
            row.getString("consumer_group"), place.messageId(), row.getString("transaction_id"),
            row.getBoolean("encrypted") ? cipher.decryptJson(stored, place) : stored, row.getString("headers"),
            Columns.uuid(row, "trace_id"), row.getString("producer_sub"), WireTime.micros(Columns.instant(row, "message_created_at")),
            WireTime.micros(Columns.instant(row, "archived_at")));
    }

    /** Deletes the oldest, at most so many, and returns when each was archived. */
    List<Instant> deleteSome(UUID tenant, Selection selection, int limit) {
        Conditions asked = selection.conditions();
        return select(DELETE.formatted("tenant = ?" + asked.sql() + " order by archived_at limit ?") + " returning archived_at",
            row -> Columns.instant(row, "archived_at"), asked.between(List.of(tenant), limit)).list();
    }

    /** Deletes the oldest of those that were archived more than so many seconds ago, and returns whether there may be more. */
    public boolean deleteOld(long seconds, int skipped, int limit) {
        return change(
            DELETE.formatted("archived_at < statement_timestamp() - make_interval(secs => ?) order by archived_at offset ? limit ?"),
            seconds, skipped, limit).count() == limit;
    }
}
