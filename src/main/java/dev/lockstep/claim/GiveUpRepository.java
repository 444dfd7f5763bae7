package dev.lockstep.claim;

import dev.lockstep.ack.AckNotifier;
import dev.lockstep.ack.AckOutcomes.DeadLettered;
import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.ack.PlainDeadLetters;
import dev.lockstep.claim.Claims.MessageRow;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.message.DeadMarkRepository;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Marks and counts the messages that pops give up, and makes their dead letters. The caller settles them afterwards. */
@NullMarked
@ApplicationScoped
public class GiveUpRepository extends PipelineRepository {
    private static final String NO_ACK = "Deliveries without an ack: %d. The consumer crashed, or its lease expired";

    private static final String ENCRYPTED = """
        select a.message_offset from unnest(?) as a (message_offset)
        cross join lateral (select encrypted from lockstep.message where partition_id = ? and message_offset = a.message_offset offset 0) m
        where m.encrypted""";

    @Inject
    private ClaimedMessageRepository messages;
    @Inject
    private AckNotifier notifier;
    @Inject
    private PlainDeadLetters plainDeadLetters;

    /** The group's cursor is locked. While dead letters must be plain, encrypted messages pass through memory, one by one. */
    public void giveUp(Candidate partition, String group, List<GivenUp> all) {
        notifier.countExpiredAfterCommit(all.stream().filter(one -> one.why() == DeliveryRule.Verdict.EXPIRED).count());
        if (all.isEmpty()) {
            return;
        }
        CursorKey cursor = new CursorKey(partition.partitionId(), group);
        Pipeline pipeline = new Pipeline();
        DeadMarkRepository.add(pipeline, all.stream().map(one -> cursor.at(one.offset())).toList());
        if (!partition.rule().keepsDeadLetters()) {
            run(pipeline);
            return;
        }
        notifier.countDeadLettersAfterCommit(all.size());
        Set<Long> encrypted = !plainDeadLetters.areNeeded() ? Set.of() : Set.copyOf(select(ENCRYPTED, row -> row.getLong("message_offset"),
            SqlArray.bigints(all, GivenUp::offset), partition.partitionId()).list());
        add(pipeline, all.stream().filter(one -> !encrypted.contains(one.offset())).map(one -> deadLetter(cursor, one, null)));
        for (GivenUp one : all.stream().filter(any -> encrypted.contains(any.offset())).toList()) {
            Rows<MessageRow> message = messages.read(pipeline, partition, List.of(one.offset()));
            run(pipeline);
            pipeline = new Pipeline();
            add(pipeline, message.list().stream().map(row -> deadLetter(cursor, one, row.payload())));
        }
        run(pipeline);
    }

    private static void add(Pipeline pipeline, Stream<DeadLettered> all) {
        DeadLetterWriteRepository.add(pipeline, all.toList(), null, true);
    }

    private static DeadLettered deadLetter(CursorKey cursor, GivenUp message, @Nullable String decrypted) {
        String error = message.why() == DeliveryRule.Verdict.EXHAUSTED ? NO_ACK.formatted(message.expiries())
            : DeadLetterWriteRepository.EXPIRED + (message.attempts() > 0 ? "completed" : "delivered");
        return new DeadLettered(cursor, message.offset(), Math.max(0, message.attempts() - 1), error, decrypted, null);
    }
}
