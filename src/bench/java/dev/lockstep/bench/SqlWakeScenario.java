package dev.lockstep.bench;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * The time from a push in SQL until a waiting pop has the message, beside that of a push over HTTP.
 *
 * Each push follows a random pause of up to 100 ms, so that they do not keep step with the server's polls.
 */
record SqlWakeScenario(String name) implements Scenario {
    private static final int ROUNDS = 100;

    @Override
    public Result measure(Bench bench) throws Exception {
        String push = "select lockstep.push('" + name + "', '\"" + Bodies.PAD + "\"')";
        try (HttpConnection popper = bench.http(); HttpConnection pusher = bench.http();
                Worker inSql = new SqlWorker(bench.database(), (statement, to, round) -> 1, push)) {
            pusher.post("/api/v1/configure", Bodies.object(json -> json.writeStringField("queue", name))).expect(200);
            Worker overHttp = () -> pusher.post("/api/v1/push", Bodies.push(name, "Default", UUID.randomUUID() + "-", 0, 1)).status();
            Totals products = Totals.none();
            Totals others = Totals.none();
            WarmUp.run(bench, name, length -> Load.closedLoop(List.of(() -> (int) run(popper, inSql).items()), length));
            Usage before = bench.usage();
            for (int i = 0; i < ROUNDS; i++) {
                products = products.plus(run(popper, inSql));
                others = i % 4 > 0 ? others : others.plus(run(popper, overHttp));
            }
            return Result.of(name, "messages", "push over HTTP", 1, products.using(bench.usage().minus(before)), others)
                .withoutRatio();
        }
    }

    private Totals run(HttpConnection popper, Worker push) throws Exception {
        popper.send("GET", "/api/v1/pop/queue/" + name + "?batch=1&autoAck=true&wait=true&timeout=30000", new byte[0]);
        long start = System.nanoTime();
        LockSupport.parkNanos(Duration.ofMillis(ThreadLocalRandom.current().nextInt(100)).toNanos());
        long begin = System.nanoTime();
        push.run();
        popper.receive().expect(200);
        Latencies latency = new Latencies();
        latency.add(System.nanoTime() - begin);
        return new Totals(1, 1, (System.nanoTime() - start) / 1e9, latency, Usage.NONE);
    }
}
