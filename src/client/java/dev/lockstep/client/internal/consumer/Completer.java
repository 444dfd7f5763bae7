package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.consumer.AckSender.Outcome;
import dev.lockstep.client.internal.sharing.SharedCalls;
import dev.lockstep.client.internal.sharing.SharedCalls.Call;
import dev.lockstep.client.internal.sharing.StepPace;
import dev.lockstep.internal.AckWindow;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Settles the outcomes of a consumer's slots. Slots that wait for a bare ack share a step. The first slot sends that step, which
 * also pops for those that have no further message. The acks for which no slot waits are sent in batches, each on its own thread.
 * Successes and failures have separate batches, so that neither can hold up the other. Any other step may share a call with other steps.
 */
@NullMarked
public final class Completer {
    private final ConsumerContext context;
    private final AckSender sender;
    private final ExecutorService threads;
    private final SharedCalls<Completion> steps;
    private final Semaphore roomInBatches = new Semaphore(AckWindow.MAX_JOBS);
    private final SharedCalls<Completion> successes = new SharedCalls<>(new BatchPace(), roomInBatches);
    /** They go in steps, whose idempotency key lets a retry learn which of them were counted or became dead letters. */
    private final SharedCalls<Completion> failures = new SharedCalls<>(new BatchPace(), roomInBatches);

    Completer(ConsumerContext context, PrefetchBuffer buffer, Fetcher fetcher, ThreadFactory factory) {
        this.context = context;
        this.sender = new AckSender(context, fetcher);
        this.threads = Executors.newCachedThreadPool(factory);
        this.steps = new SharedCalls<>(new StepPace(context.subscription()::concurrency, buffer::engagedSlots),
            new Semaphore(Integer.MAX_VALUE));
    }

    /**
     * Commits a completion, or leaves it to a batch.
     *
     * @throws StepRefusedException if nothing was committed
     * @throws StepFailedException if the step keeps failing, or the consumer stops during an outage
     */
    void commit(Completion one) {
        boolean mayGoInBatch = one.mayGoInBatch();
        try {
            if (mayGoInBatch && one.isPlainSuccess()) {
                addToBatch(one, successes, sender::inBatch);
            } else if (mayGoInBatch && !hasSplitCall()) {
                addToBatch(one, failures, members -> sender.inStep(members, 0));
            } else if (one.mayShareStep()) {
                share(one, steps.join(one, call -> { }));
            } else {
                sender.alone(one, one.freedSlots());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            sender.alone(one, 0);
        }
    }

    /** Whether the failures of a refused call are being sent one by one. That can take long, and later calls would wait for it. */
    private boolean hasSplitCall() {
        return failures.anyCallBeginsWith(first -> first.outcome instanceof AckSender.EachAlone);
    }

    private void share(Completion one, Call<Completion> call) {
        if (call.beginsWith(one)) {
            Outcome outcome = AckSender.EACH_ALONE;
            try {
                steps.awaitStart(call);
                if (call.members.size() == 1) {
                    sender.alone(one, one.freedSlots());
                    return;
                }
                outcome = sender.inStep(call.members, call.members.stream().mapToInt(Completion::freedSlots).sum());
            } finally {
                // allocates nothing, so that no error leaves a member waiting
                one.outcome = outcome;
                for (int i = 1; i < call.members.size(); i++) {
                    call.members.get(i).outcome = outcome;
                    LockSupport.unpark(call.members.get(i).thread());
                }
                steps.end(call);
            }
        }
        conclude(one, awaitOutcome(one), one.freedSlots());
    }

    /** A stop that interrupts this thread also interrupts the one that sends. */
    private static Outcome awaitOutcome(Completion member) {
        boolean isInterrupted = false;
        Outcome outcome = member.outcome;
        for (; outcome == null; outcome = member.outcome) {
            LockSupport.park(member);
            isInterrupted |= Thread.interrupted();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return outcome;
    }

    /** Returns or throws as if this member had sent its own step. */
    private void conclude(Completion member, Outcome outcome, int slots) {
        switch (outcome) {
            case AckSender.Failed failed -> throw failed.failure();
            case AckSender.EachAlone _ -> sender.alone(member, slots);
            case AckSender.Answered answered -> {
                if (answered.rejected().containsKey(member)) {
                    throw new StepRefusedException("rejected_ack", answered.rejected().get(member));
                }
                if (answered.deadLetters().contains(member)) {
                    member.owner.onDeadLetter(member.ack());
                }
            }
        }
    }

    private void addToBatch(Completion one, SharedCalls<Completion> batches, Function<List<Completion>, Outcome> request)
            throws InterruptedException {
        batches.join(one, call -> threads.execute(() -> {
            try {
                batches.awaitStart(call);
                settle(call, request);
            } finally {
                // allocates nothing, so that no error leaves a slot waiting
                for (int i = 0; i < call.members.size(); i++) {
                    call.members.get(i).leaveWindow();
                }
                batches.end(call);
            }
        }));
        one.enterWindow();
    }

    /** Releases the messages that it cannot settle. */
    private void settle(Call<Completion> call, Function<List<Completion>, Outcome> request) {
        List<Completion> members = call.members;
        Queue<Completion> open = new ConcurrentLinkedQueue<>(members);
        try {
            Outcome outcome = request.apply(members);
            members.getFirst().outcome = outcome;
            // separate steps get as many threads as there are slots, so that a step that keeps failing does not delay the others
            int senders = outcome instanceof AckSender.EachAlone && !threads.isShutdown()
                ? Math.min(members.size(), context.subscription().concurrency()) : 1;
            List<CompletableFuture<Void>> helpers =
                IntStream.range(1, senders).mapToObj(i -> CompletableFuture.runAsync(() -> concludeAll(open, outcome), threads)).toList();
            concludeAll(open, outcome);
            helpers.forEach(CompletableFuture::join);
        } catch (RuntimeException e) {
            context.noteFailure(e, 1);
        } finally {
            release(members.stream().filter(open::remove));
        }
    }

    /** A slot releases its ordered partition itself, because it may still be in a later job. */
    private void release(Stream<Completion> unsettled) {
        context.releases().releaseLater(unsettled.map(member -> member.message).filter(one -> !one.lease().isOrdered()).toList());
    }

    /** Takes members from the queue until it is empty or one cannot be settled. */
    private void concludeAll(Queue<Completion> open, Outcome outcome) {
        Completion next = open.poll();
        try {
            for (; next != null; next = open.poll()) {
                Completion member = next;
                Runnable commit = () -> {
                    conclude(member, outcome, 0);
                    member.confirm();
                };
                if (!member.owner.afterBatch(member, commit)) {
                    break;
                }
            }
        } catch (RuntimeException e) {
            context.noteFailure(e, 1);
        } finally {
            if (next != null) {
                release(Stream.of(next));
            }
        }
    }

    /** The leases of the acks that no slot waits for. They have to be renewed. */
    List<Lease> leases() {
        return Stream.concat(successes.members().stream(), failures.members().stream()).map(one -> one.message.lease()).distinct().toList();
    }

    /** Waits up to {@code nanos} for the batched acks, and returns whether none is outstanding. */
    boolean awaitNone(long nanos) throws InterruptedException {
        long start = System.nanoTime();
        return successes.awaitNone(nanos) && failures.awaitNone(nanos - (System.nanoTime() - start));
    }

    /** Sends the last batches at once, and returns the threads to wait for. A stop calls this after the slots have ended. */
    ExecutorService flush() {
        successes.flush();
        failures.flush();
        return threads;
    }
}
