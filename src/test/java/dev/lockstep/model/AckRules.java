package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.model.Ack.Status;
import dev.lockstep.model.Task.Lease;
import dev.lockstep.model.Task.Retries;
import dev.lockstep.model.Task.Turn;
import dev.lockstep.testing.SqlSession;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Which acks count, and what they settle. */
record AckRules(Reader reader) {
    /**
     * An ack under a live lease must succeed, and one under another lease changes nothing. One that names no lease is for whoever has the
     * message. If nobody has it, the ack may be refused, and a failure may be ignored.
     *
     * @param offset null if the ack names only the id
     */
    void ack(String id, Long offset, String lease, Ack ack, boolean success) {
        reader.mayShare();
        List<Task> named = reader.tasks(task -> task.message.id().equals(id) && (offset == null || offset == task.offset()));
        List<Task> held = named.stream().filter(reader::isLeased).filter(task -> lease == null || task.hasLease(lease)).toList();
        require(!success || reader.partition.ids.contains(id), "the ack of %s is accepted after its cancellation", id);
        if (!held.isEmpty()) {
            require(success, "the ack of %s is refused", held);
            settle(oneOf(held), ack);
        } else if (success && !named.isEmpty()) {
            boolean mayRepeatTwin = offset == null && Collections.frequency(reader.partition.ids, id) > named.size();
            if (lease != null || !reader.shared && reader.isLeased()) {
                require(mayRepeatTwin, "the ack of %s is accepted without its lease", named);
            } else if (ack.status() == Status.COMPLETED ? !(mayRepeatTwin && reader.queue.either())
                : (reader.shared || named.get(0).lease != null || named.get(0).mayKeepExpiredLease) && reader.queue.either()) {
                settle(oneOf(named), ack);
            }
        }
    }

    /** An ack in SQL needs its live lease, and in order the messages before it in that lease settled. */
    void ackInSql(long offset, String lease, String state, boolean commits) {
        reader.mayShare();
        List<Task> held = reader.tasks(task -> reader.isLeased(task) && task.hasLease(lease));
        Task task = held.stream().filter(one -> one.offset() == offset).findFirst().orElse(null);
        String expected = task == null ? "LK002" : reader.shared || task == held.get(0) ? SqlSession.OK : "LK004";
        require(state.equals(expected), "the ack in SQL answers %s and not %s", state, expected);
        if (commits && state.equals(SqlSession.OK)) {
            settle(task, Ack.COMPLETED);
        }
    }

    /** Of several messages with one id, an ack is for the first, or for any one if they have no order. */
    Task oneOf(List<Task> twins) {
        int chosen = 0;
        while (reader.shared && chosen + 1 < twins.size() && reader.queue.either()) {
            chosen++;
        }
        return twins.get(chosen);
    }

    /** One call acks a batch under its lease. In order it ends at a message that comes again, and counts as one attempt. */
    void ackAll(SortedMap<Long, Ack> byOffset) {
        reader.mayShare();
        Retries before = reader.retries;
        boolean hasEnded = false;
        for (Map.Entry<Long, Ack> one : byOffset.entrySet()) {
            Task task = reader.open.get(one.getKey());
            Ack ack = one.getValue();
            require(task != null, "the offset %d is settled", one.getKey());
            if (reader.shared || !hasEnded) {
                hasEnded = ack.status() != Status.COMPLETED;
                settle(task, ack);
            } else if (task != reader.first()) {
                return;
            } else if (ack.status() == Status.COMPLETED || givesUp(ack, before)) {
                settle(task, ack.status() == Status.COMPLETED ? ack : new Ack(Status.DLQ, null, ack.error()));
            } else {
                waitBehindDeadLetter(ack, before);
                return;
            }
        }
    }

    /** This failure is not counted, and the earlier ones are kept. The message waits as it asks, and perhaps for the back-off. */
    private void waitBehindDeadLetter(Ack ack, Retries before) {
        Model queue = reader.queue;
        boolean fails = ack.status() == Status.FAILED;
        int failures = fails ? before.failures() : 0;
        long delay = ack.delay() != null ? ack.delay()
            : fails && queue.backsOff && queue.either() ? queue.backoff(queue.either() ? failures + 1 : Math.max(1, failures)) : 0;
        reader.retries = new Retries(failures, delay == 0 ? 0 : queue.now + delay);
    }

    /** The result of a handler counts only if it still has its lease. Returns whether it has. */
    boolean finish(long offset, Lease lease, Ack ack) {
        reader.mayShare();
        boolean holds = holds(offset, lease);
        if (holds) {
            Task task = reader.open.get(offset);
            settle(task, ack);
            if (ack.status() == Status.RETRY && ack.delay() == null) {
                // an abandoned message may rest for a moment
                task.turn = Turn.UNKNOWN;
            }
        }
        return holds;
    }

    boolean holds(long offset, Lease lease) {
        return reader.owes(offset) && lease.equals(reader.open.get(offset).lease);
    }

    /** The commit of a handler's result is lost. That does not count as a failure of its message. */
    void undo(long offset, Lease lease) {
        if (holds(offset, lease)) {
            reader.open.get(offset).lease = null;
        }
    }

    void settle(Task task, Ack ack) {
        Retries before = reader.shared ? task.retries : reader.retries;
        for (Task one : reader.shared ? List.of(task) : reader.open.values()) {
            one.sureCrashes = 0;
            if (ack.status() != Status.COMPLETED) {
                one.lease = null;
                one.error = "";
            }
        }
        if (ack.status() == Status.COMPLETED) {
            complete(task);
        } else if (givesUp(ack, before)) {
            reader.queue.letters.file(reader.group, task.message, ack.error());
            reader.forgive();
            complete(task);
        } else {
            retry(task, ack, before);
        }
    }

    private boolean givesUp(Ack ack, Retries before) {
        return ack.status() == Status.DLQ || ack.status() == Status.FAILED && before.failures() >= reader.queue.retryLimit;
    }

    private void retry(Task task, Ack ack, Retries before) {
        boolean fails = ack.status() == Status.FAILED;
        int failures = before.failures() + (fails ? 1 : 0);
        long delay = ack.delay() != null ? ack.delay() : fails ? reader.queue.backoff(failures) : 0;
        Retries after = new Retries(failures, delay == 0 ? 0 : reader.queue.now + delay);
        task.error = fails ? ack.error() : "";
        if (reader.shared) {
            task.retries = after;
            boolean goesFirst = task.message.priority() == Message.USUAL_PRIORITY && (fails || task.attempt - failures < 10);
            task.turn = delay > 0 ? Turn.DELAYED : goesFirst ? Turn.FIRST : Turn.BEHIND;
            task.endAtReturn = reader.partition.end;
        } else {
            reader.retries = after;
            reader.blamed = before.failures() == 0 || reader.blamed == task ? task : null;
        }
    }

    /** In order, the count of failures begins anew when a whole batch is settled, and not with a part of one. */
    private void complete(Task task) {
        if (reader.shared) {
            reader.open.remove(task.offset());
            return;
        }
        reader.excuse(offset -> offset < task.offset());
        List<Task> done = reader.tasks(one -> one.offset() <= task.offset());
        if (task.lease == null || !reader.isLeased(task) && reader.queue.either()) {
            reader.drop(done);
            return;
        }
        reader.open.values().removeAll(done);
        reader.blamed = done.contains(reader.blamed) ? null : reader.blamed;
        if (reader.tasks(one -> one.lease != null).isEmpty()) {
            reader.forgive();
        }
    }
}
