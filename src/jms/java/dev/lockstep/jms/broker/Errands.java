package dev.lockstep.jms.broker;

import dev.lockstep.jms.message.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The errands under way of a connection, a session or a consumer. Those of a part also count for the whole. */
@NullMarked
public final class Errands {
    private static final Duration LONGEST_CATCH_UP = Duration.ofSeconds(5);

    private final Set<Errand> open = ConcurrentHashMap.newKeySet();
    /** Those that somebody has stopped waiting for, of all connections of a factory. */
    private final Set<Errand> late;
    private final @Nullable Errands whole;

    Errands() {
        this(ConcurrentHashMap.newKeySet(), null);
    }

    private Errands(Set<Errand> late, @Nullable Errands whole) {
        this.late = late;
        this.whole = whole;
    }

    public Errands part() {
        return new Errands(late, this);
    }

    public Errand start(Failures.Action work) {
        return start(List.of(), work, false);
    }

    private Errand start(List<Errand> before, Failures.Action work, boolean isLasting) {
        Errand errand = new Errand(before);
        for (Errands owner = this; owner != null; owner = owner.whole) {
            keep(errand, owner.open);
        }
        errand.start(work, isLasting);
        return errand;
    }

    /** The same for work that a program which simply ends must not leave undone. */
    public void startLasting(Failures.Action work) {
        start(List.of(), work, true);
    }

    /** The same for work that begins when what is under way in these has ended. */
    public Errand startAfter(Failures.Action work, Errands... others) {
        return start(Stream.of(others).flatMap(other -> other.open.stream()).toList(), work, false);
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private static void keep(Errand errand, Set<Errand> until) {
        until.add(errand);
        errand.done.thenRun(() -> until.remove(errand));
    }

    /** Waits until those that are under way now have ended or are overdue. */
    public void await() {
        List.copyOf(open).forEach(this::await);
    }

    /** The same for one. */
    public void await(Errand errand) {
        if (!errand.await(errand::nanosLeft)) {
            keep(errand, late);
        }
    }

    /** Gives what a slow server has kept a close from finishing a little more time. For a call that needs it to be done. */
    void catchUp() {
        long end = System.nanoTime() + LONGEST_CATCH_UP.toNanos();
        for (Errand errand : List.copyOf(late)) {
            errand.await(() -> end - System.nanoTime());
            late.remove(errand);
        }
    }
}
