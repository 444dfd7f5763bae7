package dev.lockstep.browse;

import dev.lockstep.browse.MessageBrowseRepository.Filter;
import dev.lockstep.browse.MessageRowRepository.Row;
import dev.lockstep.browse.MessageViews.MessageView;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Page;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Searches the payloads and headers of messages, in the order in which {@link MessageBrowseRepository} lists them. */
@NullMarked
@ApplicationScoped
public class MessageSearchRepository extends PipelineRepository {
    /**
     * Looks for a text in the payloads and headers of the page.
     * Returns those that have it, and the last one. What is encrypted cannot be searched.
     * Whitespace does not count: people copy text from pages that show payloads in another form than they are stored.
     */
    private static final String SEARCHED = """
        , looked as materialized (
            select g.*, m.encrypted,
                   (position(translate(?, E' \\t\\n\\r', '') in t.payload) > 0
                       or coalesce(position(translate(?, E' \\t\\n\\r', '') in t.payload) > 0, false)) as matches,
                   row_number() over (order by g.created_at desc, g.partition_id desc, g.message_offset desc) as place,
                   row_number() over (partition by g.created_at order by g.partition_id desc, g.message_offset desc) as place_at_instant
            from page g
            cross join lateral (
              select * from lockstep.message where partition_id = g.partition_id and message_offset = g.message_offset offset 0) m
            cross join lateral (
              select translate(concat(m.headers, case when not m.encrypted then m.payload end), E' \\t\\n\\r', '') as payload offset 0) t)
        select l.*, (select count(*) from looked e where e.encrypted and e.place <= l.place) as encrypted_before
        from looked l
        where l.matches or l.place = (select count(*) from looked)
        order by l.place""";

    private static final String CHOSEN = """
        with page as materialized (
            select m.partition_id, m.message_offset, m.created_at
            from unnest(?, ?) as a (partition_id, message_offset)
            join lockstep.message m on m.partition_id = a.partition_id and m.message_offset = a.message_offset)
        """;

    private static final String LARGEST = """
        select coalesce(max(p.largest_message), 0) as bytes
        from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.tenant = ?""";

    @Inject
    private MessageRowRepository messages;

    /**
     * A message that a search has looked at.
     *
     * @param place how many messages the statement had looked at, this one included; {@code encrypted} of them could not be searched
     * @param placeAtInstant the same for the messages of its {@code createdAt}
     */
    record Looked(long partitionId, long offset, Instant createdAt, boolean matches, long place, long placeAtInstant, long encrypted) {
    }

    /** The bytes of the largest message that the filter's partitions ever had. */
    long largestMessage(UUID tenant, Filter filter) {
        Conditions asked = filter.conditions();
        return searchQueues(LARGEST + asked.sql(), row -> row.getLong("bytes"), asked.between(List.of(tenant))).first().orElse(0L);
    }

    /** Searches the payloads of a page of messages: those that have the text, and the last one of the page. */
    List<Looked> search(UUID tenant, Filter filter, String text, Page page, long millis) {
        Conditions asked = filter.conditions();
        long toTheEnd = page.offset() + page.limit();
        Pipeline pipeline = Pipeline.ofSearches().joiningQueues();
        pipeline.query("select set_config('statement_timeout', ?, true)", row -> true, Long.toString(millis));
        Rows<Looked> looked = pipeline.query(MessageBrowseRepository.pageOfAll(asked) + SEARCHED,
            row -> new Looked(row.getLong("partition_id"), row.getLong("message_offset"), Columns.instant(row, "created_at"),
                row.getBoolean("matches"), row.getLong("place"), row.getLong("place_at_instant"), row.getLong("encrypted_before")),
            asked.between(Arrays.asList(filter.from(), filter.to(), tenant), toTheEnd, toTheEnd, toTheEnd, page.limit(), page.offset(),
                text, escaped(text)));
        run(pipeline);
        return looked.list();
    }

    /** The text as clients send it that write JSON in ASCII, such as Python's; null if that is the same. */
    private static @Nullable String escaped(String text) {
        return text.chars().allMatch(c -> c < 128) ? null
            : text.chars().mapToObj(c -> c < 128 ? Character.toString(c) : "\\u%04x".formatted(c)).collect(Collectors.joining());
    }

    /** The messages that a search has found, the newest first. */
    List<MessageView> show(UUID tenant, List<Looked> found) {
        return PayloadRows.read(this, Pipeline.ofSearches(), CHOSEN + MessageBrowseRepository.SHOWN, MessageRowRepository.BYTES,
            (row, payload) -> messages.read(row, payload, tenant, WireTime::millis),
            SqlArray.bigints(found, Looked::partitionId), SqlArray.bigints(found, Looked::offset), Page.PAYLOAD_BYTES).stream()
            .map(Row::view).toList();
    }
}
