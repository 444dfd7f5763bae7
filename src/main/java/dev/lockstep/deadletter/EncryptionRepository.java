package dev.lockstep.deadletter;

import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.deadletter.DeadLetterRepository.Place;
import dev.lockstep.deadletter.DeadLetterRepository.Sized;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds the dead letters that are not yet encrypted with the node's current key, and encrypts them with it. */
@NullMarked
@ApplicationScoped
public class EncryptionRepository extends PipelineRepository {
    static final int PAGE = 500;

    private static final String QUEUES = """
        with recursive owner as (
            (select d.queue_id from lockstep.dead_letter d order by d.queue_id limit 1)
            union all
            select (select d.queue_id from lockstep.dead_letter d where d.queue_id > o.queue_id order by d.queue_id limit 1)
            from owner o where o.queue_id is not null)
        select q.id, q.encryption_enabled, n.failed_at, statement_timestamp() as now
        from owner o
        cross join lateral (select id, encryption_enabled from lockstep.queue where id = o.queue_id offset 0) q
        cross join lateral (select failed_at from lockstep.dead_letter where queue_id = q.id order by failed_at desc, id desc limit 1) n
        where q.encryption_enabled or ?""";

    /** Reads encrypted payloads only if there are former keys. A payload without a key id may have been encrypted with any key. */
    private static final String PAGE_AFTER = """
        select failed_at, id, consumer_group, octet_length(payload) as bytes,
            case when not encrypted then ? when ? then coalesce(substring(payload from '%s') = any (?), true) else false end as is_due
        from (select * from lockstep.dead_letter where queue_id = ? and (failed_at, id) > (?, ?) order by failed_at, id limit %d) d
        order by failed_at, id""".formatted(PayloadCipher.STORED_KEY_ID, PAGE);

    private static final String LOCK = "select id from lockstep.dead_letter where id = any (?) for update skip locked";

    /** The partition's name is part of the encryption. If a plain dead letter's partition is gone, any name will do. */
    private static final String PAYLOADS = """
        select d.id, d.payload, d.encrypted, d.message_id, q.tenant, q.name as queue,
            coalesce(d.partition_name, p.name, '') as partition_name
        from unnest(?) as a (id)
        cross join lateral (select * from lockstep.dead_letter where id = a.id offset 0) d
        cross join lateral (select name, tenant from lockstep.queue where id = d.queue_id offset 0) q
        left join lateral %s p on true""".formatted(Newest.of("lockstep.partition", "id", "d.partition_id"));

    @Inject
    private PayloadCipher cipher;

    /**
     * A queue with dead letters.
     *
     * @param now when it was read
     */
    record Queue(long id, boolean encrypts, Instant lastFailure, Instant now) {
    }

    record Found(Sized letter, boolean needsEncryption) {
    }

    private record Row(UUID id, String payload, boolean isEncrypted, PayloadCipher.Place place) {
    }

    /** The encrypted queues. With former keys also the others, which may have been encrypted once. */
    List<Queue> queues() {
        return select(QUEUES, row -> new Queue(row.getLong("id"), row.getBoolean("encryption_enabled"), Columns.instant(row, "failed_at"),
            Columns.instant(row, "now")), cipher.hasSeveralKeys()).list();
    }

    /** The next page of a queue's dead letters, in the order of their failures. */
    List<Found> pageAfter(Queue queue, Place after) {
        List<String> formerKeys = cipher.keyIds().stream().skip(1).toList();
        return select(PAGE_AFTER, row -> new Found(new Sized(new Place(Columns.instant(row, "failed_at"), Columns.uuid(row, "id")),
                row.getString("consumer_group"), row.getLong("bytes")), row.getBoolean("is_due")),
            queue.encrypts(), !formerKeys.isEmpty(), SqlArray.texts(formerKeys), queue.id(), after.failedAt(), after.id()).list();
    }

    /** Skips rows that are locked, or that no key decrypts. The caller must then release the thread's {@code CallMemory}. */
    void encrypt(List<UUID> ids) {
        List<UUID> locked = select(LOCK, row -> Columns.uuid(row, "id"), SqlArray.uuids(ids)).list();
        List<Row> rows = PayloadRows.read(this, new Pipeline(), PAYLOADS, "octet_length(payload)",
            (row, payload) -> new Row(Columns.uuid(row, "id"), payload.text(), row.getBoolean("encrypted"),
                DeadLetterRepository.place(row)), SqlArray.uuids(locked));
        run(pipeline -> rows.forEach(row -> envelope(row)
            .ifPresent(envelope -> DeadLetterWriteRepository.setEnvelope(pipeline, row.id(), envelope, row.place().partition()))));
    }

    /** A node of format 10 that lacked the key has stored the encrypted envelope as a plain payload. */
    private Optional<String> envelope(Row row) {
        if (!row.isEncrypted() && !cipher.isEnvelope(row.payload(), row.place())) {
            return Optional.of(cipher.encrypt(row.payload().getBytes(StandardCharsets.UTF_8), row.place()));
        }
        return cipher.decrypt(row.payload(), row.place()).map(payload -> cipher.encrypt(payload, row.place()))
            .or(() -> row.isEncrypted() ? Optional.empty() : Optional.of(row.payload()));
    }
}
