package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.client.Transactor;
import dev.lockstep.model.Ack.Status;
import dev.lockstep.model.Task.Lease;
import dev.lockstep.step.Push;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.spi.HandlerResult;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Runs the client's transactional consumer for a group, and judges each of its transactions. Between two of them an operator may act, while
 * the consumer has leased ahead. A transaction of several messages that fails must leave no trace, and neither must a stop.
 */
final class ClientRun {
    private static final LockstepClient CLIENT = new LockstepClient(URI.create("http://localhost:" + Integer.getInteger("test.http.port")));
    /** A message that a handler gives back may rest for a moment. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A transaction that has called the handler. The last message has decided its result. */
    private record Ended(List<Got> messages, Ack result, boolean isCommitted) {
    }

    private final History history;
    private final String group;
    private final BlockingQueue<Ended> ended = new LinkedBlockingQueue<>();
    private final Semaphore mayGoOn = new Semaphore(0);
    /** For the next deliveries. One keeps its result if it is repeated alone. */
    private final List<Ack> script = new ArrayList<>();
    private final Map<Got, Ack> results = new HashMap<>();
    private final List<Got> called = new ArrayList<>();
    private Ack result = Ack.COMPLETED;

    ClientRun(History history, String group) {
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
        CLIENT.configure(history.queue.ledger, Map.of());
        try (Connection connection = TestDatabase.ofTestServer().open()) {
            Thread closing = new Thread(start(Transactor.of(new SingleConnectionDataSource(connection, true)))::close);
            try {
                for (int count = 1; judgeNext() && count < transactions; count++) {
                    mayGoOn.release();
                }
            } finally {
                closing.start();
                Awaitility.await().dontCatchUncaughtExceptions().pollInSameThread().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1)).until(() -> closing.getState() == Thread.State.TIMED_WAITING || !closing.isAlive());
                mayGoOn.release(Integer.MAX_VALUE / 2);
                closing.join();
            }
        } catch (SQLException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
        require(ended.isEmpty(), "the handler is called after its stop: %s", ended);
        history.tell(this::visit);
        if (results.values().stream().anyMatch(one -> one.status() == Status.RETRY)) {
            history.queue.pass(PAUSE, history.model().partitions.keySet());
        }
        SqlSession.awaitMoved(TestDatabase.ofTestServer(), history.queue.ledger);
        List<String> work = history.queue.committedWork();
        history.tell(model -> require(work.equals(model.work), "the consumer has committed %s, not %s", work, model.work));
    }

    private Consuming start(Transactor database) {
        Subscription subscription = Subscription.to(history.queue.name, group.equals(Model.NO_GROUP) ? "" : group).leaseSeconds(600)
            .where(group.equals(Model.FILTERED) ? history.model().filter.where : "")
            .messagesPerTransaction(history.consumers == History.Consumers.CLIENT ? 1 : 3);
        Transactor watched = work -> {
            boolean isCommitted = false;
            try {
                database.transact(work);
                isCommitted = true;
            } finally {
                if (!called.isEmpty()) {
                    ended.add(new Ended(List.copyOf(called), result, isCommitted));
                    called.clear();
                    mayGoOn.acquire();
                }
            }
        };
        return history.dice.percent(50) ? CLIENT.consumeLists(subscription, watched, this::handle)
            : CLIENT.consume(subscription, watched, (message, transaction) -> handle(List.of(message), transaction));
    }

    private HandlerResult handle(List<dev.lockstep.worker.spi.Message> messages, Transaction transaction) throws SQLException {
        result = Ack.COMPLETED;
        for (var message : messages) {
            Got got = new Got(message.partition(), message.offset(), message.transactionId(),
                (Integer) message.as(Map.class).get("number"), transaction.attempt());
            called.add(got);
            CLIENT.push(transaction.connection(), Push.to(history.queue.ledger, group + "/" + got.partition() + "/" + got.offset()));
            Ack own = results.computeIfAbsent(got, any -> script.isEmpty() ? Ack.COMPLETED : script.remove(0));
            result = own.status() == Status.COMPLETED ? result : own;
        }
        return switch (result.status()) {
            case COMPLETED -> HandlerResult.completed();
            case FAILED -> HandlerResult.retry(Duration.ofMinutes(result.delay()));
            case RETRY -> HandlerResult.abandon(result.error());
            case DLQ -> HandlerResult.deadLetter(result.error());
        };
    }

    /** Returns whether the consumer must get more. */
    private boolean judgeNext() throws InterruptedException {
        Ended next = ended.poll(30, TimeUnit.SECONDS);
        require(next != null, "the consumer of %s calls no handler%n%s", group, history.model());
        history.log("%s: the client's handler gets %s, returns %s, and %s", group, next.messages(), next.result(),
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
            history.dice.of(Action.PUSH, Action.PUSH, Action.SEEK, Action.PURGE).run(history);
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
