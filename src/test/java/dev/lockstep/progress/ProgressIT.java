package dev.lockstep.progress;

import dev.lockstep.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The short run, with one seed for each kind of consumer. CI takes only the first. */
@Tag("release")
@Tag("sample")
class ProgressIT extends ProgressRuns {
    ProgressIT() {
        super(Tier.repeats() ? Group.Kind.values().length : 1);
    }
}
