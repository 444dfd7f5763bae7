package dev.lockstep.jobs;

import dev.lockstep.step.Cancellation;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Counts the outcomes of the jobs that a filter has matched, and the payloads that could not be decrypted. */
@NullMarked
public record Tally(int cancelled, int running, int finished, int unreadable) {
    static final Tally NONE = new Tally(0, 0, 0, 0);

    /** A job that all groups are done with does not count. */
    static Tally of(List<JobDecision> decisions, Removal removal) {
        List<Cancellation> outcomes = decisions.stream().filter(one -> one.isAwaited() || one.outcome(removal) != Cancellation.FINISHED)
            .map(one -> one.outcome(removal)).toList();
        return new Tally(Collections.frequency(outcomes, Cancellation.CANCELLED), Collections.frequency(outcomes, Cancellation.RUNNING),
            Collections.frequency(outcomes, Cancellation.FINISHED), 0);
    }

    Tally plus(Tally other) {
        return new Tally(cancelled + other.cancelled, running + other.running, finished + other.finished, unreadable + other.unreadable);
    }
}
