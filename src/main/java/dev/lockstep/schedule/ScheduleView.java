package dev.lockstep.schedule;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A schedule.
 *
 * @param timeZone null for an interval
 * @param nextRuns the next ten; none while it is paused, or after the last one
 * @param lastTransactionId of the message of the last run
 * @param attempts how often the next run has failed
 * @param lastError why, or null
 * @param declaredBy the deployment whose code declares the schedule; null if nobody's does
 * @param declaredInCode whether a deployment declares it, or an application has ever leased it
 * @param description when it runs, in words
 * @param leftOutSince the first of the latest runs that pushed nothing; null if the last run pushed
 */
@NullMarked
public record ScheduleView(String name, @Nullable String cron, @Nullable Long everySeconds, @Nullable String timeZone, String queue,
        String partition, @JsonRawValue String payload, @Nullable String from, @Nullable String until, boolean overlap,
        @Nullable String consumerGroup, int missed, boolean paused, List<String> nextRuns, @Nullable String lastRunAt,
        @Nullable String lastTransactionId, int attempts, @Nullable String lastError, @Nullable String declaredBy, String createdAt,
        String updatedAt, String description, @Nullable String leftOutSince, boolean declaredInCode,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonRawValue @Nullable String headers) {
}
