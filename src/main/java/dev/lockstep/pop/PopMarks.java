package dev.lockstep.pop;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.PopRequest;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The fields of a pop's response by which clients see that the server has understood them. Each is absent unless it holds. */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PopMarks(@Nullable Boolean conflation, @Nullable Boolean conflationConflict, @Nullable Boolean filtered,
                       @Nullable Boolean paused, @Nullable Sizes autopilot) {
    /** The sizes that a pop with {@code autopilot} has used. */
    public record Sizes(int partitions, int batch) {
    }

    /** The marks for a group with these traits. */
    static PopMarks of(PopRequest request, boolean conflates, boolean isFiltered) {
        return new PopMarks(mark(conflates), mark(request.conflation() && !conflates), mark(isFiltered), null,
            request.autopilot() == PopRequest.Autopilot.OFF ? null : new Sizes(request.partitions(), request.batch()));
    }

    /** By what the pop has seen of its group. If that is nothing, the group is as the pop would register it. */
    static PopMarks of(ClaimDecision decision) {
        PopRequest request = decision.request();
        return decision.candidates().isEmpty() ? of(request, request.conflation(), request.where() != null)
            : of(request, decision.isConflating(), request.where() != null || decision.isFiltered());
    }

    private static @Nullable Boolean mark(boolean holds) {
        return holds ? true : null;
    }

    PopMarks inMaintenance() {
        return new PopMarks(conflation, conflationConflict, filtered, true, autopilot);
    }

    /** Whether a response without messages needs a body for them. */
    boolean needBody() {
        return conflation != null || conflationConflict != null || filtered != null;
    }
}
