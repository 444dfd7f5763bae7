package dev.lockstep.bench;

import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.springframework.context.ConfigurableApplicationContext;

/** The time from a push until an idle listener of Spring Boot is called, beside a thread that waits in a pop and then acks in SQL. */
record SpringWakeScenario(String name) implements Scenario {
    static final String LISTENED = "spring_wake";
    private static final String POPPED = "spring_wake_pop";
    private static final int WARM_UP = 500;

    static final class Listener {
        final BlockingQueue<Long> calledAt = new LinkedBlockingQueue<>();

        @LockstepListener(queue = LISTENED, concurrency = "4")
        void run() {
            calledAt.add(System.nanoTime());
        }
    }

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Needs needs() {
        return Needs.SERVER;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        Http http = Http.to(bench.httpPort());
        for (String queue : new String[] {LISTENED, POPPED}) {
            http.post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", false)));
        }
        int rounds = bench.options().sized(100, 400);
        try (HttpConnection pusher = bench.http(); ConfigurableApplicationContext application =
                new Application("http://localhost:" + bench.httpPort(), bench.postgres()).start(Listener.class)) {
            BlockingQueue<Long> calledAt = application.getBean(Listener.class).calledAt;
            FutureTask<Void> popper = new FutureTask<>(() -> popAndAck(bench, WARM_UP + rounds, calledAt));
            new Thread(popper).start();
            Totals products = Totals.none();
            Totals others = Totals.none();
            for (int i = -WARM_UP; i < rounds; i++) {
                Totals listened = run(pusher, LISTENED, i >= 0, calledAt::take);
                Totals popped = run(pusher, POPPED, i >= 0, calledAt::take);
                products = i < 0 ? products : products.plus(listened);
                others = i < 0 ? others : others.plus(popped);
            }
            popper.get();
            return Result.of(name, "messages", "a waiting pop", 1, products, others).withoutRatio();
        }
    }

    private static Void popAndAck(Bench bench, int messages, BlockingQueue<Long> calledAt) throws Exception {
        Broker broker = new Broker(Http.to(bench.httpPort()));
        try (Connection connection = bench.database(); PreparedStatement ack = connection.prepareStatement("select lockstep.ack(?)")) {
            connection.setAutoCommit(false);
            for (int i = 0; i < messages; i++) {
                ack.setString(1, broker.pop(POPPED, "batch=1&wait=true").json().at("/messages/0/receipt").asText());
                ack.execute();
                calledAt.add(System.nanoTime());
                connection.commit();
            }
        }
        return null;
    }

    /** The pause is of random length, so that the pushes do not keep step with the listener's pops. */
    private static Totals run(HttpConnection pusher, String queue, boolean pauses, Callable<Long> call) throws Exception {
        long start = System.nanoTime();
        LockSupport.parkNanos(pauses ? Duration.ofMillis(50 + ThreadLocalRandom.current().nextInt(100)).toNanos() : 0);
        long begin = System.nanoTime();
        pusher.post("/api/v1/push", Bodies.push(queue, "Default", UUID.randomUUID() + "-", 0, 1)).expect(201);
        Latencies latency = new Latencies();
        latency.add(call.call() - begin);
        return new Totals(1, 1, (System.nanoTime() - start) / 1e9, latency, Usage.NONE);
    }
}
