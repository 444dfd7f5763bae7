package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.client.Subscription;
import dev.lockstep.model.Ack.Status;
import dev.lockstep.model.Task.Lease;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a transactional consumer for a group, and judges each of its transactions. Between two of them an operator may act, while
 * the consumer has leased ahead. A transaction of several messages that fails must leave no trace, and neither must a stop.
 */
abstract class TransactionRun {
    /** A message that a handler gives back may rest for a moment. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A transaction that has called the handler. The last message has decided its result. */
    record Ended(List<Got> messages, Ack result, boolean isCommitted) {
    }

    final History history;
    final String group;
    /** For the next deliveries. One keeps its result if it is repeated alone. */
    final List<Ack> script = new ArrayList<>();
    private final Map<Got, Ack> results = new HashMap<>();
    private final List<Action> betweenTransactions;

    TransactionRun(History history, String group, List<Action> betweenTransactions) {
        this.betweenTransactions = betweenTransactions;
        this.history = history;
        this.group = group;
    }

    void work() {
        for (int i = 0; i < 12; i++) {
            script.add(history.dice.percent(40) ? Ack.COMPLETED : HandlerRun.anyResult(history));
        }
        run(history.dice.of(1, 2, 3, 8));
    }

    void drain() {
        run(Integer.MAX_VALUE);
    }

    private void run(int transactions) {
        if (!history.hasWork(group)) {
            return;
        }
        consume(transactions);
        history.tell(this::visit);
        if (results.values().stream().anyMatch(one -> one.status() == Status.RETRY)) {
            history.queue.pass(PAUSE, history.model().partitions.keySet());
        }
        SqlSession.awaitMoved(TestDatabase.ofTestServer(), history.queue.ledger);
        List<String> work = history.queue.committedWork();
        history.tell(model -> require(work.equals(model.work), "the consumer has committed %s, not %s", work, model.work));
    }

    /** Starts the consumer, passes at most so many transactions to {@link #judge}, and stops it. */
    abstract void consume(int transactions);

    /** For the consumers of the client. */
    Subscription subscription() {
        return Subscription.to(history.queue.name, group.equals(Model.NO_GROUP) ? "" : group).leaseSeconds(600)
            .where(group.equals(Model.FILTERED) ? history.model().filter.where : "");
    }

    Ack resultOf(Got got) {
        return results.computeIfAbsent(got, any -> script.isEmpty() ? Ack.COMPLETED : script.remove(0));
    }

    /** Returns whether the consumer must get more. */
    boolean judge(Ended next) {
        require(next != null, "the consumer of %s calls no handler%n%s", group, history.model());
        history.log("%s: the handler gets %s, returns %s, and %s", group, next.messages(), next.result(),
            next.isCommitted() ? "commits" : "rolls back");
        require(next.isCommitted() ? next.result() == Ack.COMPLETED : next.result() != Ack.COMPLETED || next.messages().size() > 1,
            "the transaction does not end as its handler says");
        for (Got got : next.isCommitted() || next.messages().size() == 1 ? next.messages() : List.<Got>of()) {
            Lease lease = new Lease("C" + history.nextNumber(), Message.NEVER, true);
            history.tell(model -> {
                visit(model);
                model.reader(group, got.partition()).pops.deliver(List.of(got), lease, false);
                HandlerRun.finish(model, group, got, lease, next.result());
            });
        }
        // a failure is not reported yet
        if (next.isCommitted() && history.dice.percent(30) && !script.isEmpty()) {
            history.tell(this::visit);
            history.dice.among(betweenTransactions).run(history);
        }
        return history.hasWork(group);
    }

    private void visit(Model model) {
        model.readers(group).forEach(reader -> {
            reader.pops.visit();
            reader.lookedAhead = Math.max(reader.lookedAhead, reader.partition.end - 1);
        });
    }
}
