package dev.lockstep.platform.contention;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The place in the {@link Lines} of one of several writes of a request. Later calls follow it until it ends. */
@NullMarked
public final class WriteTurn {
    /** The turn of a write on a thread that waits in no lines. */
    static final WriteTurn ANY = new WriteTurn(null, null);

    private final @Nullable LockWaitQueue queue;
    private final @Nullable Place place;

    WriteTurn(@Nullable LockWaitQueue queue, @Nullable Place place) {
        this.queue = queue;
        this.place = place;
    }

    /** Gives up the place. May be repeated. */
    public void end(boolean gotLocks) {
        if (queue != null && place != null) {
            queue.leave(place, gotLocks);
        }
    }
}
