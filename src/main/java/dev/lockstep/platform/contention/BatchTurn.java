package dev.lockstep.platform.contention;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The turn of a call that waits for a batch. The batch's thread uses it to keep the {@link AppendOrder}. */
@NullMarked
public final class BatchTurn {
    /** The turn of a call that appends to no partition. */
    public static final BatchTurn ANY = new BatchTurn(null, null);

    private final @Nullable LockWaitQueue queue;
    private final @Nullable Place place;

    BatchTurn(@Nullable LockWaitQueue queue, @Nullable Place place) {
        this.queue = queue;
        this.place = place;
    }

    /** Notes that the call has joined its queue of batches. */
    public void begin() {
        if (queue != null && place != null) {
            queue.noteBatched(place);
        }
    }

    /**
     * Whether a batch may store this call after the given ones. It may not if an older call is missing, for example because an earlier
     * batch has dropped it.
     */
    public boolean mayCommitAfter(List<BatchTurn> before) {
        return queue == null || place == null || !place.hadOlder
            || queue.mayCommitAfter(place, before.stream().map(turn -> turn.place).filter(Objects::nonNull).toList());
    }

    /** Notes that a batch has answered the call. The next batch may begin before the call's thread gives up its place. */
    public void end() {
        if (place != null) {
            place.isAnswered = true;
        }
    }
}
