package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Push;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a schedule on the server.
 *
 * @param description when it runs, in words
 * @param nextRuns the next ten run times; empty while the schedule is paused
 * @param lastError why the next run has failed so far
 */
@NullMarked
public record ScheduleState(String name, String description, Push message, boolean paused, List<Instant> nextRuns,
                            @Nullable Instant lastRunAt, @Nullable String lastError) {
    static ScheduleState of(JsonNode row) {
        Push message = Push.to(row.path("queue").asText(), ResponseJson.value(row.get("payload"))).partition(row.path("partition").asText())
            .headers(ResponseJson.headers(row));
        return new ScheduleState(row.path("name").asText(), row.path("description").asText(), message, row.path("paused").asBoolean(),
            StepJson.stream(row.path("nextRuns")).map(run -> Instant.parse(run.asText())).toList(), StepJson.instant(row, "lastRunAt"),
            row.path("lastError").textValue());
    }
}
