package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.PoolTurn;
import dev.lockstep.internal.AckWindow;
import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.worker.spi.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The work of one {@link Slot} on a run of the {@link PrefetchBuffer}. What it has not settled at its end is released. */
@NullMarked
final class Assignment {
    /**
     * A message that is due for a call.
     *
     * @param repetitions how often it was repeated alone in this delivery
     * @param mayHaveCommitted whether its last commit got no answer
     */
    record Turn(Leased message, boolean mayBeginList, int repetitions, boolean mayHaveCommitted) {
    }

    private final ConsumerContext context;
    private final PrefetchBuffer buffer;
    private final Slot slot;
    private final Lease lease;
    private final Deque<Turn> toRepeat = new ArrayDeque<>();
    private final Deque<Leased> notBegun;
    /** Begun or not. */
    private final List<Leased> unsettled;
    private final List<Leased> run;
    private final long begunAt;
    private boolean hasBegun;
    private long since = System.nanoTime();
    private PoolTurn poolTurn = PoolTurn.RESERVED;

    Assignment(ConsumerContext context, PrefetchBuffer buffer, Slot slot, List<Leased> run) {
        this.context = context;
        this.buffer = buffer;
        this.slot = slot;
        this.lease = run.getFirst().lease();
        this.notBegun = new ArrayDeque<>(run);
        this.unsettled = new ArrayList<>(run);
        this.run = run;
        this.begunAt = context.prefetch().now();
        slot.window.beginRun();
    }

    /** False once another thread has taken over. */
    boolean isOfThisThread() {
        return slot.isOfThisThread();
    }

    /** False once the consumer stops, or another thread has taken over. */
    boolean goesOn() {
        return slot.isOfThisThread() && !context.isClosing();
    }

    /** Empty if no message is left, or it is time to release the rest. */
    Optional<Turn> next() {
        if (!goesOn()) {
            return Optional.empty();
        }
        if (!toRepeat.isEmpty()) {
            return Optional.of(toRepeat.remove());
        }
        if (hasBegun && (lease.isStale() || isOutOfTime() || slot.window.isRunRefused())) {
            return Optional.empty();
        }
        hasBegun = true;
        return nextOfRun().map(one -> new Turn(one, one.received().attempt() == 1, 0, false));
    }

    /**
     * Waits until the message may have a connection, while its lease is renewed. Returns false if it is to be released instead, because
     * the consumer stops or the message has expired meanwhile.
     */
    boolean awaitPool(PoolTurn asked, Turn due) {
        poolTurn = asked;
        if (asked.hasBegun()) {
            return true;
        }
        if (due.mayBeginList() && !lease.isOrdered()) {
            keepRestOfList();
        }
        return asked.await(this::goesOn) && !due.message().hasExpired();
    }

    /** In the buffer, those messages would go stale during the wait, and the handler would get lists of one. */
    private void keepRestOfList() {
        while (notBegun.size() + 1 < context.subscription().messagesPerTransaction()) {
            Optional<Leased> another = takeAnother();
            if (another.isEmpty()) {
                return;
            }
            notBegun.add(another.get());
        }
    }

    /** After a time slice, other partitions get their turn. */
    private boolean isOutOfTime() {
        return lease.hasRuns() && context.prefetch().now() - begunAt >= PrefetchPolicy.TIME_SLICE.toNanos();
    }

    /** Whether a run of jobs without a transaction has messages that have not begun. */
    boolean hasRest() {
        return lease.hasRuns() && !notBegun.isEmpty();
    }

    /** Whether a slot without a transaction has another turn: the rest of a run, or of a list that has failed. */
    boolean hasMore() {
        return hasRest() || !toRepeat.isEmpty();
    }

    AckWindow window() {
        return slot.window;
    }

    /** Waits for the acks of the earlier jobs on an ordered partition. Returns false if one has failed. */
    boolean awaitAcksOfRun() {
        if (lease.hasRuns()) {
            slot.window.awaitEmpty();
        }
        return !slot.window.isRunRefused();
    }

    /** Call this before the job's ack is sent. */
    void noteEndOfJob(long took) {
        context.prefetch().recordJob(took);
        if (lease.hasRuns() && !lease.confirmsEachJobOfRun() && notBegun.isEmpty()) {
            noteEndOfRun();
        }
    }

    private void noteEndOfRun() {
        buffer.noteEndOfRun(run.size() - notBegun.size(), run.size(), context.prefetch().now() - begunAt);
    }

    /**
     * The watching thread calls this when a job outlasts the time slice of its run. The later jobs go back to the queue, so that they can
     * be cancelled, and need not wait for this slot after an abort. Returns false if the run still has time.
     */
    boolean endRunAt(Leased running) {
        if (run.size() == 1 || !isOutOfTime()) {
            return false;
        }
        if (!running.equals(run.getLast())) {
            context.releases().shortenLater(running);
        }
        buffer.drop(slot, run.stream().filter(one -> !one.id().equals(running.id())).toList());
        return true;
    }

    private Optional<Leased> nextOfRun() {
        return notBegun.isEmpty() || notBegun.getFirst().hasExpired() ? Optional.empty() : Optional.of(notBegun.remove());
    }

    /** Adds waiting messages to the first, up to the subscription's limit. One that is not admitted has the next turn. */
    List<Leased> listFrom(Leased first, Predicate<Message> admits) {
        List<Leased> list = new ArrayList<>(List.of(first));
        while (list.size() < context.subscription().messagesPerTransaction() && !context.isClosing()) {
            Optional<Leased> another = lease.isOrdered() || !notBegun.isEmpty() ? nextOfRun() : takeAnother();
            if (another.isEmpty() || !admits.test(another.get().received().message())) {
                another.ifPresent(notBegun::addFirst);
                break;
            }
            list.add(another.get());
        }
        return list;
    }

    private Optional<Leased> takeAnother() {
        Optional<Leased> taken = buffer.takeAnother(slot);
        taken.ifPresent(unsettled::add);
        return taken;
    }

    /** @param afterTimeout settles the messages on another thread */
    RunningCall beginCall(List<Leased> messages, Consumer<TimeoutException> afterTimeout) {
        return slot.begin(new RunningCall(context, this, messages, poolTurn, afterTimeout));
    }

    /** Gives the message the next turn, after a short pause. */
    void repeat(Turn turn, boolean mayHaveCommitted) {
        toRepeat.addFirst(new Turn(turn.message(), false, turn.repetitions() + 1, mayHaveCommitted));
        context.pauseBeforeRepetition(turn.repetitions() + 1);
    }

    /** Gives each message of a list a turn of its own. */
    void repeatEach(List<Leased> list, boolean mayHaveCommitted) {
        list.forEach(one -> toRepeat.add(new Turn(one, false, 0, mayHaveCommitted)));
    }

    /** These are done with. */
    void settled(List<Leased> messages) {
        messages.forEach(message -> unsettled.remove(place(message)));
        long now = System.nanoTime();
        if (lease.hasRuns()) {
            buffer.drop(slot, messages);
        } else {
            buffer.settled(slot, messages, now - since);
        }
        since = now;
        if (lease.confirmsEachJobOfRun() && notBegun.isEmpty()) {
            noteEndOfRun();
        }
    }

    /** The message has had another outcome than success, or was lost. That has ended the lease of those behind it in its partition. */
    void failed(Leased message) {
        settled(List.of(message));
        if (lease.isOrdered()) {
            buffer.drop(slot, unsettled);
            unsettled.clear();
            notBegun.clear();
            toRepeat.clear();
        }
    }

    private int place(Leased message) {
        for (int i = 0; i < unsettled.size(); i++) {
            if (unsettled.get(i).id().equals(message.id())) {
                return i;
            }
        }
        return -1;
    }

    /** For a thread that hangs in the commit of these messages. Their lease is no longer renewed, in case that commit has failed. */
    void releaseAllBut(List<Leased> committing) {
        context.releases().releaseLater(unsettled.stream().filter(one -> !committing.contains(one)).toList());
        buffer.drop(slot, unsettled);
        unsettled.retainAll(committing);
        notBegun.clear();
        toRepeat.clear();
    }

    /** Does nothing if another thread has taken over. */
    void releaseRest() {
        if (slot.isOfThisThread() && !unsettled.isEmpty()) {
            if (hasRest()) {
                noteEndOfRun();
            }
            // a release ends the lease that those acks need
            awaitAcksOfRun();
            context.releases().release(unsettled);
            buffer.drop(slot, unsettled);
        }
    }

    /** Lets the consumer pop for the slot again, unless another thread has taken over. */
    void freeSlot() {
        if (slot.isOfThisThread()) {
            buffer.leave(slot);
        }
    }
}
