package dev.lockstep.stream;

import dev.lockstep.ack.AckParser;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Reads the bodies of the routes with which a runner finds idle partitions and claims them. Null and an empty text count as absent. */
@NullMarked
public final class IdleClaimParser {
    private static final int DEFAULT_LIMIT = 1000;
    private static final int MAX_LIMIT = 10_000;
    private static final int MAX_IDS = 1000;
    private static final int DEFAULT_LEASE_SECONDS = 30;
    private static final int MAX_LEASE_SECONDS = 600;

    private static final KnownNames LISTING_FIELDS = KnownNames.of("field of a listing", "query_id", "untouched_for_ms", "after", "limit");
    private static final KnownNames CLAIM_FIELDS = KnownNames.of("field of a claim", "query_id", "partition_ids", "consumer_group",
        "lease_seconds");

    /**
     * A page of the partitions on which a query has state.
     *
     * @param after the page begins behind this partition id
     */
    public record Listing(UUID queryId, long untouchedMillis, long after, int limit) {
    }

    /**
     * A request for a lease without messages.
     *
     * @param partitionIds as they were sent, each once. A text that is no id names a missing partition
     * @param group empty for the group that is named after the query
     */
    public record IdleClaim(UUID queryId, List<String> partitionIds, Optional<String> group, long leaseSeconds) {
    }

    private IdleClaimParser() {
    }

    static Listing listing(byte[] body) {
        JsonValue root = StreamParser.object(body, LISTING_FIELDS);
        UUID queryId = StreamParser.queryId(root);
        long after = text(root, "after").map(text -> partitionId(text)
            .orElseThrow(() -> StreamParser.bad("after must be the next of an earlier page"))).orElse(-1L);
        return new Listing(queryId, integer(root, "untouched_for_ms", 0, 0, Long.MAX_VALUE), after,
            (int) Math.min(MAX_LIMIT, integer(root, "limit", DEFAULT_LIMIT, 1, Long.MAX_VALUE)));
    }

    static IdleClaim claim(byte[] body) {
        JsonValue root = StreamParser.object(body, CLAIM_FIELDS);
        UUID queryId = StreamParser.queryId(root);
        List<JsonValue> ids = StreamParser.array(root, "partition_ids");
        if (ids.isEmpty() || ids.size() > MAX_IDS || !ids.stream().allMatch(id -> id.is(Kind.STRING))) {
            throw StreamParser.bad("partition_ids must have 1 to " + MAX_IDS + " strings");
        }
        Optional<String> group = text(root, "consumer_group");
        group.ifPresent(name -> Names.requireFit(name, ""));
        return new IdleClaim(queryId, ids.stream().map(JsonValue::string).distinct().toList(), group,
            integer(root, "lease_seconds", DEFAULT_LEASE_SECONDS, 1, MAX_LEASE_SECONDS));
    }

    /** Empty if no partition can have this id. */
    static Optional<Long> partitionId(String text) {
        return Optional.ofNullable(AckParser.partitionId(text));
    }

    private static Optional<String> text(JsonValue root, String field) {
        return Optional.ofNullable(StreamParser.text(root, field)).filter(text -> !text.isEmpty());
    }

    private static long integer(JsonValue root, String field, long ifAbsent, long least, long most) {
        JsonValue value = root.fieldOrNull(field);
        if (value == null) {
            return ifAbsent;
        }
        if (!value.isLong() || value.asLong() < least || value.asLong() > most) {
            throw StreamParser.bad(field + " must be an integer from " + least + (most == Long.MAX_VALUE ? "" : " to " + most));
        }
        return value.asLong();
    }
}
