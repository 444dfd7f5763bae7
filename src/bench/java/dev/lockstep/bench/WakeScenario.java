package dev.lockstep.bench;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.PGConnection;

/**
 * The time from sending a push until a waiting pop has its response, on an otherwise idle server. Compared with an insert that notifies,
 * and a read by the session that listens.
 */
final class WakeScenario implements Scenario {
    /** After this time, a pop that found nothing is waiting. */
    private static final long WAITING_NANOS = 15_000_000;
    private static final int ROUNDS = 150;
    private static final int LIMIT_GROUP = 30;
    private static final int LIMIT_PARTITION = -1;
    private static final int NOTICE_MILLIS = 30_000;
    private static final String POP = "/api/v1/pop/queue/wake?consumerGroup=woken&batch=1&autoAck=true&subscriptionMode=all";

    @Override
    public String name() {
        return "wake";
    }

    @Override
    public Needs needs() {
        return Needs.FILLED_SERVER;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        try (Product product = new Product(bench); Limit limit = new Limit(bench)) {
            WarmUp.run(bench, name(), length -> run(bench, product));
            WarmUp.run(bench, "the reference", length -> run(bench, limit));
            Totals products = run(bench, product);
            Totals limits = run(bench, limit);
            return Result.of(name(), "messages", "limit", 1, products, limits).withoutRatio();
        }
    }

    /** A side that waits and is woken. */
    private interface WaitingSide extends AutoCloseable {
        void startWaiting() throws Exception;

        /** Wakes it, and returns when it has its message. */
        void wake() throws Exception;

        /** Finishes the round before the next one starts. */
        void rest() throws Exception;

        @Override
        void close() throws IOException, SQLException;
    }

    private static Totals run(Bench bench, WaitingSide side) throws Exception {
        Latencies latencies = new Latencies();
        Usage before = bench.usage();
        long start = System.nanoTime();
        for (int i = 0; i < ROUNDS; i++) {
            side.startWaiting();
            LockSupport.parkNanos(WAITING_NANOS);
            long begin = System.nanoTime();
            side.wake();
            latencies.add(System.nanoTime() - begin);
            side.rest();
        }
        return new Totals(ROUNDS, ROUNDS, (System.nanoTime() - start) / 1e9, latencies, bench.usage().minus(before));
    }

    private static final class Product implements WaitingSide {
        private final HttpConnection popper;
        private final HttpConnection pusher;
        private long number;

        Product(Bench bench) throws Exception {
            popper = bench.http();
            pusher = bench.http();
            pusher.post("/api/v1/push", Bodies.push("wake", "p", "", number++, 1)).expect(201);
            popper.get(POP).expect(200);
        }

        @Override
        public void startWaiting() throws Exception {
            popper.send("GET", POP + "&wait=true&timeout=30000", new byte[0]);
        }

        @Override
        public void wake() throws Exception {
            pusher.send("POST", "/api/v1/push", Bodies.push("wake", "p", "", number++, 1));
            popper.receive().expect(200);
        }

        @Override
        public void rest() throws Exception {
            pusher.receive().expect(201);
        }

        @Override
        public void close() throws IOException {
            popper.close();
            pusher.close();
        }
    }

    private static final class Limit implements WaitingSide {
        private final Connection listener;
        private final Connection announcer;
        private final PreparedStatement announce;
        private final PreparedStatement take;
        private long number;

        Limit(Bench bench) throws Exception {
            listener = bench.database();
            announcer = bench.database();
            try (Statement statement = listener.createStatement()) {
                statement.execute("listen lim");
            }
            announce = announcer.prepareStatement("select lim.announce(?, ?, ?)");
            take = listener.prepareStatement("select lim.take(?, ?, ?)");
        }

        @Override
        public void startWaiting() {
            // it always listens
        }

        @Override
        public void wake() throws Exception {
            announce.setLong(1, LIMIT_PARTITION);
            announce.setLong(2, number);
            announce.setString(3, Bodies.PAD);
            announce.execute();
            if (listener.unwrap(PGConnection.class).getNotifications(NOTICE_MILLIS).length == 0) {
                throw new IllegalStateException("nobody was told");
            }
            take.setInt(1, LIMIT_GROUP);
            take.setLong(2, LIMIT_PARTITION);
            take.setLong(3, number++);
            try (ResultSet row = take.executeQuery()) {
                row.next();
            }
        }

        @Override
        public void rest() {
            // nothing to do
        }

        @Override
        public void close() throws SQLException {
            listener.close();
            announcer.close();
        }
    }
}
