package dev.lockstep.jms.broker;

import dev.lockstep.jms.message.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The running tasks of a connection, a session or a consumer. The tasks of a child group also belong to its parent. */
@NullMarked
public final class TaskGroup {
    static final Duration MAX_OVERDUE_WAIT = Duration.ofSeconds(5);

    private final Set<BackgroundTask> open = ConcurrentHashMap.newKeySet();
    /** The overdue tasks of all connections of a factory. */
    private final Set<BackgroundTask> late;
    private final LateMessages lateMessages;
    private final @Nullable TaskGroup parent;

    TaskGroup() {
        this(ConcurrentHashMap.newKeySet(), new LateMessages(), null);
    }

    private TaskGroup(Set<BackgroundTask> late, LateMessages lateMessages, @Nullable TaskGroup parent) {
        this.late = late;
        this.lateMessages = lateMessages;
        this.parent = parent;
    }

    public TaskGroup child() {
        return new TaskGroup(late, lateMessages, this);
    }

    public LateMessages lateMessages() {
        return lateMessages;
    }

    public BackgroundTask start(Failures.Action work) {
        return start(List.of(), work, false);
    }

    private BackgroundTask start(List<BackgroundTask> before, Failures.Action work, boolean isNonDaemon) {
        BackgroundTask task = new BackgroundTask(before);
        for (TaskGroup owner = this; owner != null; owner = owner.parent) {
            keep(task, owner.open);
        }
        task.start(work, isNonDaemon);
        return task;
    }

    /** Starts a task that must complete even if the program exits normally. */
    public void startNonDaemon(Failures.Action work) {
        start(List.of(), work, true);
    }

    /** Starts a task after the running tasks of the other groups have ended. */
    public BackgroundTask startAfter(Failures.Action work, TaskGroup... others) {
        return start(Stream.of(others).flatMap(other -> other.open.stream()).toList(), work, false);
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private static void keep(BackgroundTask task, Set<BackgroundTask> until) {
        until.add(task);
        task.done.thenRun(() -> until.remove(task));
    }

    public boolean isIdle() {
        return open.isEmpty();
    }

    /** Waits until each running task has ended or is overdue. */
    public void await() {
        List.copyOf(open).forEach(this::await);
    }

    /** Waits until the task has ended or is overdue. */
    public void await(BackgroundTask task) {
        if (!task.await(task::nanosLeft)) {
            keep(task, late);
            lateMessages.noteOverdue(task);
        }
    }

    /** Waits a little longer for overdue tasks. For example, a close must have freed its client id before that is used again. */
    void awaitOverdue() {
        long end = System.nanoTime() + MAX_OVERDUE_WAIT.toNanos();
        for (BackgroundTask task : List.copyOf(late)) {
            task.await(() -> end - System.nanoTime());
            late.remove(task);
        }
    }
}
