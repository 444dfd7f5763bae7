package dev.lockstep.intake;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * A longer pause between two batches from the intake. A batch costs about as much as three jobs, however few rows it has. So while rows
 * arrive quickly and no consumer waits on their queues, a node lets more of them gather. Instants are those of {@link System#nanoTime}.
 */
@NullMarked
record Gathering(Set<String> queues, long since) {
    static final Gathering NONE = new Gathering(Set.of(), 0);
    static final int MIN_ROWS = 8;
    /** Less than the pause of an idle {@link IntakeJob}, so that no push in SQL waits longer under load than without it. */
    static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

    static Gathering after(List<IntakeRow> batch, long now) {
        return batch.size() < MIN_ROWS ? NONE
            : new Gathering(batch.stream().map(IntakeRow::queue).filter(Objects::nonNull).collect(Collectors.toSet()), now);
    }

    boolean continues(long now, Predicate<String> hasWaitingConsumer) {
        return !queues.isEmpty() && now - since < MAX_NANOS && queues.stream().noneMatch(hasWaitingConsumer);
    }
}
