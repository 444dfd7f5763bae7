package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** An application that stores each order and pushes it in one transaction. A handler in the server writes a row for each message. */
final class MoveLoad implements AutoCloseable {
    static final String TABLES = """
        create table orders (id int primary key);
        create table handled (id bigserial primary key, place text, word text, attempt int);
        create table worker_event (id serial primary key, kind text, place text, attempt int, detail text)""";

    private static final Duration LIMIT = Duration.ofSeconds(90);
    /** Without a transactionId, so nothing would drop a duplicate. */
    private static final String ORDER = """
        with stored as (insert into orders values (%d) on conflict do nothing returning id)
        select lockstep.push('scripted', json_build_object('order', id, 'attempts', '[["insert", "completed"]]'::json), 'orders')
        from stored""";

    private final Broker broker;
    private final String url;
    private final String password;
    private final AtomicInteger orders = new AtomicInteger();
    private final AtomicLong longestGap = new AtomicLong();
    private final CompletableFuture<Void> application;
    private volatile boolean works = true;

    MoveLoad(Broker broker, String url, String password) {
        this.broker = broker;
        this.url = url + "?targetServerType=primary";
        this.password = password;
        assertEquals(200, broker.http().post("/api/v1/configure", Map.of("queue", "scripted", "options", Map.of("retryLimit", 1000)))
            .status());
        application = CompletableFuture.runAsync(this::work, task -> new Thread(task, "move-load").start());
    }

    private void work() {
        long last = System.nanoTime();
        while (works) {
            try (Connection connection = DriverManager.getConnection(url, "postgres", password);
                 Statement statement = connection.createStatement()) {
                while (works) {
                    statement.execute(ORDER.formatted(orders.get()));
                    orders.incrementAndGet();
                    longestGap.accumulateAndGet(System.nanoTime() - last, Math::max);
                    last = System.nanoTime();
                    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                }
            } catch (SQLException e) {
                assertTrue(e.getSQLState().matches("08...|57P01|55000"), e::toString);
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
        }
    }

    /** Waits until some further orders have been handled. */
    void awaitHandled() {
        long enough = orders.get() + 5;
        Awaitility.await().atMost(LIMIT).ignoreExceptions().failFast(application::isDone).until(() -> position() >= enough);
    }

    private long position() {
        return broker.position("workers", "scripted", "orders");
    }

    Duration longestGap() {
        return Duration.ofNanos(longestGap.get());
    }

    /** Ends the application, and checks that each order has one message and was handled once. */
    void verify(TestDatabase database) {
        close();
        application.join();
        List<String> all = IntStream.range(0, orders.get()).mapToObj(Integer::toString).toList();
        Awaitility.await().atMost(LIMIT).ignoreExceptions().until(() -> position() >= all.size());
        assertEquals(all, database.texts("select id from orders order by id"));
        assertEquals(all, broker.drain("scripted").stream().map(message -> message.at("/data/order").asText()).toList());
        assertEquals(all, database.texts("select split_part(place, '/', 3) from handled order by id"));
    }

    @Override
    public void close() {
        works = false;
    }
}
