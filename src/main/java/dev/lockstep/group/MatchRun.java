package dev.lockstep.group;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The matches of a filter in a run of offsets.
 *
 * @param offsets in order
 * @param end the first offset behind the run
 */
@NullMarked
public record MatchRun(List<Long> offsets, long end) {
    /** The part of the run before an offset. */
    MatchRun before(long offset) {
        return offset >= end ? this : new MatchRun(offsets.stream().filter(match -> match < offset).toList(), offset);
    }

    /** The start of the run that has at most so many matches. */
    MatchRun atMost(long most) {
        return offsets.size() <= most ? this : new MatchRun(offsets.subList(0, (int) most), offsets.get((int) most));
    }
}
