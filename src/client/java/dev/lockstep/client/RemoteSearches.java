package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The calls of a {@link LockstepClient} with a {@link DeadLetterFilter}. */
@NullMarked
record RemoteSearches(RepeatableCalls calls) {
    private static final int EXPORTED_AT_ONCE = 1000;

    DeadLetterPage page(DeadLetterFilter filter, int limit, @Nullable String after) {
        JsonNode page = list(filter, limit, after);
        return new DeadLetterPage(StepJson.stream(page.required("messages")).map(FailedMessage::of).toList(),
            page.path("unreadable").asLong(), page.path("next").textValue());
    }

    /** Reads pages of the list, because the client would hold the whole response of the export route in memory. */
    DeadLetterTally export(DeadLetterFilter filter, Appendable out) throws IOException {
        long done = 0;
        long unreadable = 0;
        String after = null;
        do {
            JsonNode page = list(filter, EXPORTED_AT_ONCE, after);
            for (JsonNode letter : page.required("messages")) {
                out.append(line((ObjectNode) letter)).append('\n');
                done++;
            }
            unreadable += page.path("unreadable").asLong();
            after = page.path("next").textValue();
        } while (after != null);
        return new DeadLetterTally(done, Map.of(), unreadable);
    }

    private static String line(ObjectNode letter) {
        letter.remove("data");
        Stream.of("payload", "headers").filter(letter::has)
            .forEach(name -> letter.putRawValue(name, new RawValue(ResponseJson.value(letter.get(name)).compact().text())));
        return letter.toString();
    }

    DeadLetterTally replay(DeadLetterFilter filter) {
        return change("replay", filter, JsonNodeFactory.instance.objectNode().put("onlyFailedGroup", true));
    }

    DeadLetterTally delete(DeadLetterFilter filter) {
        return change("delete", filter, JsonNodeFactory.instance.objectNode());
    }

    private JsonNode list(DeadLetterFilter filter, int limit, @Nullable String after) {
        String query = filter.fields().entrySet().stream().map(field -> field.getKey() + "=" + Calls.encoded(field.getValue()))
            .collect(Collectors.joining("&"));
        return confirmed(filter,
            calls.get("/api/v1/dlq?" + query + "&limit=" + limit + (after == null ? "" : "&after=" + Calls.encoded(after))));
    }

    private DeadLetterTally change(String action, DeadLetterFilter filter, ObjectNode body) {
        filter.fields().forEach(body::put);
        long done = 0;
        long unreadable = 0;
        Map<String, Long> failures = new HashMap<>();
        do {
            JsonNode batch = confirmed(filter, calls.once("POST", "/api/v1/dlq/" + action, body.toString(), Duration.ZERO));
            done += batch.path("done").asLong();
            unreadable += batch.path("unreadable").asLong();
            batch.path("failures").forEach(one -> failures.merge(one.path("error").asText(), one.path("count").asLong(), Long::sum));
            body.put("after", batch.path("next").textValue());
        } while (body.hasNonNull("after"));
        return new DeadLetterTally(done, failures, unreadable);
    }

    private static JsonNode confirmed(DeadLetterFilter filter, JsonNode response) {
        if (!Stream.of(DeadLetterFilter.WHERE, DeadLetterFilter.PAYLOAD_CONTAINS)
                .allMatch(name -> Objects.equals(filter.fields().get(name), response.path("filter").path(name).textValue()))) {
            throw new CallFailedException(200, "unsupported", "the server has not applied the filter; all nodes need 2.0.0 or later", null);
        }
        return response;
    }
}
