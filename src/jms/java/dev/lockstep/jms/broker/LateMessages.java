package dev.lockstep.jms.broker;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The tasks of a factory that may yet give messages back: pops, releases and rollbacks. If a close has stopped waiting for one, a new pop
 * of its queue or subscription would overtake those messages.
 */
@NullMarked
public final class LateMessages {
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Map<BackgroundTask, Collection<?>> running = new ConcurrentHashMap<>();
    /** Each task delays pops until this {@link System#nanoTime}. A short receive would never reach a limit that applied per pop. */
    private final Map<BackgroundTask, Long> overdue = new ConcurrentHashMap<>();

    /** Notes that a task may give messages back to these {@linkplain Source#name sources}. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public BackgroundTask watch(BackgroundTask task, Collection<?> sources) {
        running.put(task, sources);
        task.done.thenRun(() -> running.remove(task));
        return task;
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    void noteOverdue(BackgroundTask task) {
        if (running.containsKey(task) && overdue.putIfAbsent(task, System.nanoTime() + TaskGroup.MAX_OVERDUE_WAIT.toNanos()) == null) {
            task.leaveBehind();
            task.done.thenRun(() -> overdue.remove(task));
        }
    }

    /** The overdue tasks that a pop has to wait for. */
    public List<BackgroundTask> of(Object source) {
        return overdue.keySet().stream().filter(this::delaysPops).filter(task -> running.getOrDefault(task, List.of()).contains(source))
            .toList();
    }

    private boolean delaysPops(BackgroundTask task) {
        Long end = overdue.get(task);
        return end != null && end - System.nanoTime() > 0;
    }

    /**
     * Waits for the tasks while the pop is wanted. A task that exceeds its time limit delays no further pop.
     *
     * @return how long it took to release the message of an overdue pop; zero if there was none
     */
    public Duration await(List<BackgroundTask> tasks, BooleanSupplier isWanted) {
        long release = 0;
        for (BackgroundTask task : tasks) {
            while (!task.done.isDone() && delaysPops(task) && isWanted.getAsBoolean()) {
                long look = System.nanoTime() + LOOK_NANOS;
                task.await(() -> look - System.nanoTime());
            }
            release = Math.max(release, task.nanosOfLateCall());
        }
        return Duration.ofNanos(release);
    }
}
