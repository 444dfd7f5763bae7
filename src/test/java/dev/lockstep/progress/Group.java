package dev.lockstep.progress;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A consumer group, and how it consumes.
 *
 * @param slots the concurrency on each of its nodes
 */
record Group(String queue, String name, Kind kind, boolean isFiltered, List<Integer> nodes, int slots, Ledger ledger) {
    enum Kind {
        HTTP, HTTP_BATCHES, HTTP_STEPS, HTTP_SQL_ACKS, HTTP_AUTO_ACK, CLIENT, CLIENT_BATCH_ACKS, CLIENT_TRANSACTIONAL,
        REGULAR_HANDLER, TRANSACTIONAL_HANDLER, BEAN
    }

    String where() {
        return isFiltered ? "data.wanted = true" : "";
    }

    /** The parameters that name the group in a pop. */
    String query() {
        return "subscriptionMode=all&consumerGroup=" + name
            + (isFiltered ? "&where=" + URLEncoder.encode(where(), StandardCharsets.UTF_8) : "");
    }

    @Override
    public String toString() {
        return "'%s' (%s%s, %d slots on nodes %s)".formatted(name, kind, isFiltered ? ", filtered" : "", slots, nodes);
    }
}
