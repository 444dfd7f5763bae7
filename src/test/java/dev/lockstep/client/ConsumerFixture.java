package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerResult;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Each call of a handler writes its message's payload into a table, so the table shows which calls were committed. */
abstract class ConsumerFixture {
    static final HandlerResult DONE = HandlerResult.completed();

    final LockstepClient client = new LockstepClient(Gateway.SERVER);
    final TestDatabase database = TestDatabase.ofTestServer();
    final HikariDataSource pool = new HikariDataSource();
    final String table = Broker.unique("work").replace('-', '_');
    final AtomicInteger calls = new AtomicInteger();
    final List<Consuming> consumers = new ArrayList<>();
    TestQueue queue;
    Subscription subscription;

    @BeforeEach
    void prepare() {
        queue = new TestQueue("retryLimit", 1);
        subscription = Subscription.to(queue.name(), "g").backoff(Duration.ZERO, Duration.ZERO);
        pool.setDataSource(database.dataSource());
        pool.setMinimumIdle(0);
        database.execute("create table " + table + " (payload text)");
    }

    @AfterEach
    void stop() {
        consumers.forEach(Consuming::close);
        pool.close();
        database.execute("drop table " + table);
    }

    Consuming consume(TransactionalHandler handler) {
        return consume(Transactor.of(pool), handler);
    }

    Consuming consume(Transactor transactions, TransactionalHandler handler) {
        Consuming consumer = client.consume(subscription, transactions, (message, transaction) -> {
            execute(transaction, "insert into " + table + " values ('" + message.payload() + "')");
            calls.incrementAndGet();
            return handler.onMessage(message, transaction);
        });
        consumers.add(consumer);
        return consumer;
    }

    static void execute(Transaction transaction, String sql) throws SQLException {
        try (Statement statement = transaction.connection().createStatement()) {
            statement.execute(sql);
        }
    }

    boolean cursorHas(String condition) {
        return database.number("select count(*) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id"
            + " join lockstep.queue q on q.id = p.queue_id where q.name = ? and c." + condition, queue.name()) == 1;
    }

    List<String> rows() {
        return database.texts("select payload from " + table + " order by payload collate \"C\"");
    }

    /** Waits until all messages are settled, and checks what was committed. */
    void awaitRows(String... payloads) {
        await().until(() -> queue.depth("g") == 0);
        assertEquals(List.of(payloads), rows());
    }

    void assertDead(String... reasons) {
        List<String> errors = client.deadLetters(queue.name(), 100, 0).stream().map(FailedMessage::error).toList();
        assertEquals(reasons.length, errors.size(), errors::toString);
        for (String reason : reasons) {
            assertTrue(errors.stream().anyMatch(error -> error.contains(reason)), reason + " in " + errors);
        }
    }
}
