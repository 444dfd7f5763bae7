package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.model.Ack.Status;
import dev.lockstep.model.Task.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Starts a handler for a group, judges each of its calls as a pop of one message and its result as an ack, and stops it. During the last
 * call an operator may act. What the handler commits must be exactly what it has completed under its lease.
 */
final class HandlerRun {
    private static final List<Action> WITHOUT_LOCKS = List.of(Action.PUSH, Action.FILTER);
    private static final List<Action> UNDER_A_LEASE = List.of(Action.PUSH, Action.FILTER, Action.ORDER, Action.SKIP, Action.RELEASE,
        Action.RETENTION, Action.CANCEL, Action.CANCEL);
    /** A message that a handler gives back may rest for a moment. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final History history;
    private final String group;
    /** The handler's next call; empty if there is none. */
    private JsonNode call;
    private boolean runs;
    private boolean hasGivenBack;

    HandlerRun(History history, String group) {
        this.history = history;
        this.group = group;
    }

    void work() {
        run(history.dice.of(1, 2, 3, 8), false);
    }

    void drain() {
        run(Integer.MAX_VALUE, true);
    }

    private void run(int calls, boolean completesAll) {
        if (!history.hasWork(group)) {
            return;
        }
        boolean hasOvertaken = history.queue.wire.mayStrike("HANDLER_CLAIM", Commit.CLAIM, () -> call = history.queue.inside("start",
            "group", group, "mode", history.consumers, "ledger", history.queue.ledger,
            "where", group.equals(Model.FILTERED) ? history.model().filter.where : ""));
        runs = true;
        try {
            for (int count = 1; runs; count++) {
                require(!call.isEmpty(), "the handler of %s is not called%n%s", group, history.model());
                call = answer(Got.of(call), count == 1 && !hasOvertaken,
                    count == calls, completesAll ? Ack.COMPLETED : anyResult(history));
            }
        } finally {
            if (runs) {
                history.queue.inside("last", "result", "retry", "error", "the history has failed");
            }
        }
        require(call.isEmpty(), "the handler is called after its stop: %s", call);
        if (history.queue.wire.isFaulty()) {
            history.awaitNoStrayLease();
        }
        if (hasGivenBack) {
            history.queue.pass(PAUSE, history.model().partitions.keySet());
        }
        List<String> work = history.queue.committedWork();
        history.tell(model -> require(work.equals(model.work), "handlers have committed %s, not %s", work, model.work));
    }

    /** A handler that fails names its delay, and one that gives a message back with a delay snoozes. */
    static Ack anyResult(History history) {
        Ack ack = history.dice.percent(25) ? Ack.COMPLETED : history.popper.anyAck();
        return switch (ack.status()) {
            case FAILED -> new Ack(Status.FAILED, ack.delay() == null ? 0 : ack.delay(), "");
            case RETRY -> new Ack(Status.RETRY, ack.delay(), ack.delay() == null ? ack.error() : "");
            default -> ack;
        };
    }

    /** Returns the next call. Only the first one is judged by its priority, because a busy handler leases ahead. */
    private JsonNode answer(Got got, boolean isFirst, boolean isLast, Ack result) {
        history.log("%s: the handler gets %s", group, got);
        Lease lease = new Lease("H" + history.nextNumber(), Message.NEVER, true);
        history.tell(model -> {
            model.readers(group).forEach(reader -> reader.pops.visit());
            model.reader(group, got.partition()).pops.deliver(List.of(got), lease, isFirst);
            model.readers(group).forEach(reader -> reader.lookedAhead = Math.max(reader.lookedAhead, reader.partition.end - 1));
        });
        boolean holdsLock = holdsLock(got);
        if (isLast && history.dice.percent(40)) {
            return overtake(got, lease, result, holdsLock);
        }
        if (isLast && holdsLock && history.dice.percent(40)) {
            return endBesideCancellation(got, lease, result);
        }
        if (isLast && history.dice.percent(60)) {
            history.queue.wire.sparing(() -> history.dice.among(holdsLock ? WITHOUT_LOCKS : UNDER_A_LEASE).run(history));
        }
        Optional<Mishap> mishap = history.queue.wire.anyMishap();
        if (mishap.isPresent() && !mishap.get().fate().commits()) {
            boolean isWork = history.consumers == History.Consumers.TRANSACTIONAL && result.status() == Status.COMPLETED
                && history.judge.isSure(model -> model.reader(group, got.partition()).acks.holds(got.offset(), lease));
            return isWork ? loseWork(got, lease, mishap, isLast) : loseResult(got, lease, result, mishap);
        }
        history.tell(model -> finish(model, group, got, lease, result));
        Optional<String> own = history.queue.ownLease(group, got);
        history.queue.wire.strike(history.consumers + "_RESULT", mishap, resultCommit(got), () -> {
            call = send(result, !isLast && history.hasWork(group));
            // in regular mode, the next call of a work queue may begin while this result is being committed
            ServedQueue.await(() -> !runs || own.isEmpty() || !own.equals(history.queue.ownLease(group, got)));
        });
        return call;
    }

    /** Loses the commit of the handler's work, so that the message is redelivered. */
    private JsonNode loseWork(Got got, Lease lease, Optional<Mishap> mishap, boolean isLast) {
        hasGivenBack = true;
        history.tell(model -> model.reader(group, got.partition()).acks.undo(got.offset(), lease));
        boolean isLost = history.queue.wire.strike("TRANSACTIONAL_RESULT", mishap, Commit.APPEND.with(work(group, got)),
            () -> call = send(Ack.COMPLETED, !isLast && history.hasWork(group)));
        require(isLost, "the handler has not tried to commit");
        return call;
    }

    /** The server may write a lost result again, or give the message back. */
    private JsonNode loseResult(Got got, Lease lease, Ack result, Optional<Mishap> mishap) {
        boolean isLost = history.queue.wire.strike(history.consumers + "_RESULT", mishap, resultCommit(got),
            () -> call = send(result, false));
        hasGivenBack |= isLost;
        history.tell(model -> {
            if (isLost && model.either()) {
                model.reader(group, got.partition()).acks.undo(got.offset(), lease);
            } else {
                finish(model, group, got, lease, result);
            }
        });
        return call;
    }

    private Predicate<String> resultCommit(Got got) {
        return Commit.SETTLEMENT.and(Commit.CLAIM.negate()).or(Commit.APPEND.with(work(group, got)));
    }

    /** A transactional handler locks an ordered partition in place of a lease. Only the server knows when a work queue has become one. */
    private boolean holdsLock(Got got) {
        Reader reader = history.model().reader(group, got.partition());
        return history.consumers == History.Consumers.TRANSACTIONAL && !reader.shared
            && !(reader.mayBeShared() && history.queue.ownLease(group, got).isPresent());
    }

    /**
     * A seek or a purge takes the message from the handler. If the handler has a lock in place of a lease, that waits for the end of its
     * transaction, and may come before a failure is recorded. Then the failure counts only if the message is the next one again.
     */
    private JsonNode overtake(Got got, Lease lease, Ack result, boolean holdsLock) {
        // seen only after a seek, the dead letter of an expired message would mean that the group has reached it again
        List<Letters.Seen> letters = history.queue.deadLetters();
        history.tell(model -> model.letters.learn(letters));
        history.tell(model -> {
            if (holdsLock && (result.status() == Status.COMPLETED || model.either())) {
                finish(model, group, got, lease, result);
            }
        });
        Runnable action = history.dice.percent(70) ? () -> Action.seek(history, group, null) : () -> Action.PURGE.run(history);
        CompletableFuture<Void> operator = CompletableFuture.runAsync(action, code -> new Thread(code).start());
        if (holdsLock) {
            history.queue.awaitEndOrLock(operator);
        } else {
            operator.join();
        }
        JsonNode next = send(result, false);
        operator.join();
        history.tell(model -> {
            Reader reader = model.reader(group, got.partition());
            boolean isNextAgain = reader.first() != null && reader.first().offset() == got.offset();
            if (holdsLock && result.status() != Status.COMPLETED && isNextAgain && model.either()) {
                reader.pops.deliver(List.of(new Got(got.partition(), got.offset(), got.id(), got.number(), 1)), lease, false);
                finish(model, group, got, lease, result);
            }
        });
        return next;
    }

    /** A cancellation waits for the handler's transaction, and until its failure is recorded. */
    private JsonNode endBesideCancellation(Got got, Lease lease, Ack result) {
        history.tell(model -> finish(model, group, got, lease, result));
        CompletableFuture<Void> operator = CompletableFuture.runAsync(() -> Action.CANCEL.run(history),
            code -> new Thread(code).start());
        history.queue.awaitEndOrLock(operator);
        JsonNode next = send(result, false);
        operator.join();
        return next;
    }

    static void finish(Model model, String group, Got got, Lease lease, Ack result) {
        if (model.reader(group, got.partition()).acks.finish(got.offset(), lease, result) && result.status() == Status.COMPLETED) {
            model.work.add(work(group, got));
        }
    }

    /** What a handler pushes to the ledger. */
    private static String work(String group, Got got) {
        return group + "/" + got.partition() + "/" + got.offset();
    }

    private JsonNode send(Ack result, boolean goesOn) {
        runs = goesOn;
        hasGivenBack |= result.status() == Status.RETRY;
        // what a handler throws while it stops is no failure
        boolean isThrown = runs && result.status() == Status.FAILED && result.delay() == InsideServer.RETRY_MINUTES;
        history.log("%s: the handler %s%s", group, isThrown ? "throws" : "returns " + result, runs ? "" : ", and stops");
        return history.queue.inside(runs ? "next" : "last", "result", isThrown ? "thrown" : result.status().name().toLowerCase(Locale.ROOT),
            "delay", result.delay(), "error", result.error());
    }
}
