package dev.lockstep.browse;

import dev.lockstep.browse.MessageBrowseRepository.Filter;
import dev.lockstep.browse.MessageRowRepository.Row;
import dev.lockstep.browse.MessageViews.MessageView;
import dev.lockstep.filter.ContainedText;
import dev.lockstep.filter.Finding;
import dev.lockstep.filter.MessageFilter.Subject;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Searches the payloads and headers of messages, in the order in which {@link MessageBrowseRepository} lists them. */
@NullMarked
@ApplicationScoped
public class MessageSearchRepository extends PipelineRepository {
    private static final String CANDIDATES = """
        select g.partition_id, g.message_offset, g.created_at, m.encrypted, m.bytes
        from page g
        cross join lateral (
          select encrypted, %s as bytes from lockstep.message
          where partition_id = g.partition_id and message_offset = g.message_offset offset 0) m
        order by g.created_at desc, g.partition_id desc, g.message_offset desc""".formatted(PayloadRows.MESSAGE);

    /** Only an encrypted payload needs the name of its partition. */
    private static final String CONTENTS = """
        select a.place, m.message_id, m.encrypted, m.headers, m.payload,
            case when m.encrypted then (select name from lockstep.partition where id = a.partition_id limit 1) else '' end as partition
        from unnest(?, ?) with ordinality as a (partition_id, message_offset, place)
        cross join lateral (
          select * from lockstep.message where partition_id = a.partition_id and message_offset = a.message_offset offset 0) m""";

    private static final String CHOSEN = """
        with page as materialized (
            select m.partition_id, m.message_offset, m.created_at
            from unnest(?, ?) as a (partition_id, message_offset)
            join lockstep.message m on m.partition_id = a.partition_id and m.message_offset = a.message_offset)
        """;

    @Inject
    private MessageRowRepository messages;
    @Inject
    private PayloadCipher cipher;

    /** A message that a search comes to. */
    record Candidate(long partitionId, long offset, Instant createdAt, boolean isEncrypted, long bytes) {
    }

    /** A page of messages, the newest first, without their payloads. */
    List<Candidate> candidates(UUID tenant, Filter filter, Page page, long millis) {
        Conditions asked = filter.conditions();
        long toTheEnd = page.offset() + page.limit();
        Pipeline pipeline = Pipeline.ofSearches().joiningQueues();
        pipeline.query("select set_config('statement_timeout', ?, true)", row -> true, Long.toString(millis));
        Rows<Candidate> found = pipeline.query(MessageBrowseRepository.pageOfAll(asked) + CANDIDATES,
            row -> new Candidate(row.getLong("partition_id"), row.getLong("message_offset"), Columns.instant(row, "created_at"),
                row.getBoolean("encrypted"), row.getLong("bytes")),
            asked.between(Arrays.asList(filter.from(), filter.to(), tenant), toTheEnd, toTheEnd, toTheEnd, page.limit(), page.offset()));
        run(pipeline);
        return found.list();
    }

    /** The finding for each of these messages of a queue, in their order. One that is gone by now does not match. */
    List<Finding> judge(UUID tenant, String queue, List<Candidate> candidates, ContainedText text) {
        List<Finding> findings = new ArrayList<>(Collections.nCopies(candidates.size(), Finding.NO_MATCH));
        PayloadRows.read(this, new Pipeline(), CONTENTS, PayloadRows.MESSAGE, (row, reserved) -> {
            String partition = row.getString("partition");
            String payload = !row.getBoolean("encrypted") ? reserved.text() : cipher.decryptForConsumer(reserved.text(),
                new PayloadCipher.Place(tenant, queue, partition, Columns.uuid(row, "message_id"))).orElse(null);
            return findings.set(row.getInt("place") - 1,
                text.in(new Subject(queue, partition, "", MessageHeaders.ofText(row.getString("headers")), payload)));
        }, SqlArray.bigints(candidates, Candidate::partitionId), SqlArray.bigints(candidates, Candidate::offset));
        return findings;
    }

    /** The messages that a search has found, the newest first. */
    List<MessageView> show(UUID tenant, List<Candidate> found) {
        return PayloadRows.read(this, Pipeline.ofSearches(), CHOSEN + MessageBrowseRepository.SHOWN, MessageRowRepository.BYTES,
            (row, payload) -> messages.read(row, payload, tenant, WireTime::millis),
            SqlArray.bigints(found, Candidate::partitionId), SqlArray.bigints(found, Candidate::offset), Page.PAYLOAD_BYTES).stream()
            .map(Row::view).toList();
    }
}
