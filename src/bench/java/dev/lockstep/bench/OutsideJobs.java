package dev.lockstep.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Json;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** Jobs of a work queue for consumers outside the server. Each pops ten over HTTP, and commits them one by one in SQL. */
final class OutsideJobs implements Jobs {
    private static final String QUEUE = "jobs_outside";

    private final Bench bench;
    private final HandlerJobs queue;
    private final ExecutorService consumers = Executors.newFixedThreadPool(AT_ONCE);
    private final List<Future<Void>> running = new ArrayList<>();
    private volatile boolean isClosed;

    OutsideJobs(Bench bench) throws IOException {
        this.bench = bench;
        this.queue = new HandlerJobs(bench, QUEUE, 0);
        SqlQueue.create(bench, QUEUE + "_next");
    }

    private Void consume() throws IOException, SQLException {
        try (HttpConnection http = bench.http(); Connection connection = bench.database();
                PreparedStatement ack = connection.prepareStatement("select lockstep.ack(?)");
                PreparedStatement insert = connection.prepareStatement("insert into " + QUEUE + " (job) values (?)");
                PreparedStatement push = connection.prepareStatement("select lockstep.push('" + QUEUE + "_next', ?, ?)")) {
            connection.setAutoCommit(false);
            while (!isClosed) {
                Response popped = http.get("/api/v1/pop/queue/" + QUEUE + "?batch=10&wait=true&timeout=5000");
                for (JsonNode message : Json.read(popped.status() == 200 ? popped.text() : "{}").path("messages")) {
                    ack.setString(1, message.get("receipt").asText());
                    ack.execute();
                    insert.setString(1, message.get("transactionId").asText());
                    insert.execute();
                    push.setString(1, message.get("data").toString());
                    push.setString(2, "p" + message.get("offset").asLong() % 100);
                    push.execute();
                    connection.commit();
                }
                if (popped.status() != 200) {
                    // a paused queue may answer at once
                    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                }
            }
        }
        return null;
    }

    @Override
    public String table() {
        return QUEUE;
    }

    @Override
    public void add(int jobs) {
        queue.add(jobs);
    }

    @Override
    public void start() {
        while (running.size() < AT_ONCE) {
            running.add(consumers.submit(this::consume));
        }
        queue.start();
    }

    @Override
    public void stop() {
        queue.stop();
    }

    @Override
    public long followUps() throws SQLException {
        return queue.followUps();
    }

    @Override
    public void close() throws InterruptedException, ExecutionException {
        isClosed = true;
        consumers.shutdown();
        for (Future<Void> consumer : running) {
            consumer.get();
        }
    }
}
