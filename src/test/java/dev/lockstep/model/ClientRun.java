package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.client.Transactor;
import dev.lockstep.model.Ack.Status;
import dev.lockstep.step.Push;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.spi.HandlerResult;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Runs the client's transactional consumer. */
final class ClientRun extends TransactionRun {
    static final LockstepClient CLIENT = new LockstepClient(URI.create("http://localhost:" + Integer.getInteger("test.http.port")));
    private final BlockingQueue<Ended> ended = new LinkedBlockingQueue<>();
    private final Semaphore mayGoOn = new Semaphore(0);
    private final List<Got> called = new ArrayList<>();
    private Ack result = Ack.COMPLETED;

    ClientRun(History history, String group) {
        super(history, group, List.of(Action.PUSH, Action.PUSH, Action.SEEK, Action.PURGE, Action.CANCEL, Action.CANCEL));
    }

    @Override
    void consume(int transactions) {
        CLIENT.configure(history.queue.ledger, Map.of());
        try (Connection connection = TestDatabase.ofTestServer().open()) {
            Thread closing = new Thread(start(Transactor.of(new SingleConnectionDataSource(connection, true)))::close);
            try {
                for (int count = 1; judge(ended.poll(30, TimeUnit.SECONDS)) && count < transactions; count++) {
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
    }

    private Consuming start(Transactor database) {
        Subscription subscription = subscription().messagesPerTransaction(history.consumers == History.Consumers.CLIENT ? 1 : 3);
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
        List<Push> together = new ArrayList<>();
        for (var message : messages) {
            Got got = new Got(message.partition(), message.offset(), message.transactionId(),
                (Integer) message.as(Map.class).get("number"), transaction.attempt());
            called.add(got);
            Push entry = Push.to(history.queue.ledger, group + "/" + got.partition() + "/" + got.offset());
            if (together.isEmpty() && got.offset() % 3 != 0) {
                CLIENT.push(transaction.connection(), entry);
            } else {
                together.add(entry);
            }
            Ack own = resultOf(got);
            result = own.status() == Status.COMPLETED ? result : own;
        }
        CLIENT.pushAll(transaction.connection(), together, null);
        return switch (result.status()) {
            case COMPLETED -> HandlerResult.completed();
            case FAILED -> HandlerResult.retry(Duration.ofMinutes(result.delay()));
            case RETRY -> result.delay() == null ? HandlerResult.abandon(result.error())
                : HandlerResult.snooze(Duration.ofMinutes(result.delay()));
            case DLQ -> HandlerResult.deadLetter(result.error());
        };
    }
}
