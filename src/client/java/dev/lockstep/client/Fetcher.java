package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Demand.Sizes;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Pops for all threads of a consumer. */
@NullMarked
final class Fetcher {
    /** Short, because a stop waits for the answer: a pop that is cancelled may have leased messages that nobody hears of. */
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final int OK = 200;
    private static final int NOTHING = 204;

    private final ConsumerContext context;
    private final PrefetchBuffer buffer;
    private final HotPartitionWarning hotPartitionWarning;

    Fetcher(ConsumerContext context, PrefetchBuffer buffer) {
        this.context = context;
        this.buffer = buffer;
        this.hotPartitionWarning = new HotPartitionWarning(context.subscription());
    }

    /** Returns whether it has got messages. */
    boolean pop(Sizes sizes) throws IOException, InterruptedException {
        String path = context.subscription().popPath(sizes.batch(), sizes.partitions(), WAIT) + "&perPartition=" + sizes.perPartition();
        HttpResponse<String> response;
        try {
            response = context.calls().send("GET", path, "", Map.of(), WAIT);
        } catch (IOException e) {
            throw new IOException("a pop failed: " + e, e);
        }
        JsonNode body = ResponseJson.read(response.body());
        if (response.statusCode() != NOTHING && !(response.statusCode() == OK && body.has("messages"))) {
            throw new IOException("a pop was answered " + response.statusCode() + " " + response.body());
        }
        store(body);
        return !body.path("messages").isEmpty();
    }

    /** Takes in the response to a pop, also to that of a step. */
    void store(JsonNode response) {
        PoppedBatch.of(context, response).ifPresent(popped -> {
            if (!buffer.add(popped)) {
                Leased.giveBack(popped.messages());
            }
            hotPartitionWarning.note(popped);
        });
    }
}
