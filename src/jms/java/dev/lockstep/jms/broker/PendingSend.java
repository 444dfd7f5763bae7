package dev.lockstep.jms.broker;

import dev.lockstep.step.Push;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A message that waits for the commit of its transaction. Its delay and its time to live have begun with the send.
 *
 * @param at by {@link System#nanoTime}
 */
@NullMarked
public record PendingSend(Push push, long at) {
    private static final Duration LEAST = Duration.ofMillis(1);

    public PendingSend(Push push) {
        this(push, System.nanoTime());
    }

    public boolean isTimed() {
        return push.ttl() != null || !push.delay().isZero();
    }

    /** The pushes with what is left of their times now. */
    public static List<Push> pushes(List<PendingSend> all) {
        long now = System.nanoTime();
        return all.stream().map(one -> one.isTimed() ? one.after(Duration.ofNanos(now - one.at)) : one.push).toList();
    }

    private Push after(Duration elapsed) {
        Duration delay = atLeast(Duration.ZERO, push.delay().minus(elapsed));
        if (push.ttl() == null) {
            return push.delay(delay);
        }
        Duration ttl = push.ttl().minus(elapsed);
        // no push has expired already, but this one has when it is due
        return ttl.compareTo(LEAST) < 0 ? push.ttl(LEAST).delay(atLeast(LEAST, delay)) : push.ttl(ttl).delay(delay);
    }

    private static Duration atLeast(Duration least, Duration time) {
        return time.compareTo(least) < 0 ? least : time;
    }
}
