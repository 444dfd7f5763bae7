package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.OldInstallation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs jobs with {@code maxBacklog} on a queue with a million finished partitions, and on a new queue. Each job has a partition of its
 * own, and is settled by three groups. Then it watches the idle node, while a consumer of each group waits.
 */
@NullMarked
record OldQueueScenario(String name) implements Scenario {
    private static final int CONNECTIONS = 8;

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
        String old = queue(bench, bench.options().sized(50_000, 1_000_000));
        String young = queue(bench, 0);
        OldInstallation.vacuum(bench.postgres());
        bench.execute("checkpoint");
        WarmUp.run(bench, bench.options().firstWarmUp(), length -> slice(bench, old, length));
        Totals onOld = Totals.none();
        Totals onYoung = Totals.none();
        for (int i = 0; i < bench.options().slices(); i++) {
            onYoung = onYoung.plus(slice(bench, young, bench.options().slice()));
            onOld = onOld.plus(slice(bench, old, bench.options().slice()));
        }
        return Result.of(name, "jobs", "a new queue", CONNECTIONS, onOld, onYoung)
            .withNote(String.format(Locale.ROOT, "idle: database %.1f %% of a core", 100 * idleShare(bench, old)));
    }

    private String queue(Bench bench, int finished) {
        String queue = Broker.unique(name);
        assertEquals(200, Http.to(bench.httpPort())
            .post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("maxBacklog", 10_000))).status());
        OldInstallation.addOrders(bench.postgres(), queue, finished, OldInstallation.GROUPS);
        return queue;
    }

    private static Totals slice(Bench bench, String queue, Duration length) throws Exception {
        List<HttpConnection> connections = Stream.generate(bench::http).limit(CONNECTIONS).toList();
        try {
            Usage before = bench.usage();
            return Load.closedLoop(connections.stream().<Worker>map(http -> () -> job(http, queue)).toList(), length)
                .using(bench.usage().minus(before));
        } finally {
            for (HttpConnection connection : connections) {
                connection.close();
            }
        }
    }

    private static int job(HttpConnection http, String queue) throws IOException {
        http.post("/api/v1/push", Bodies.push(queue, UUID.randomUUID().toString(), "job-", 0, 1)).expect(201);
        for (String group : OldInstallation.GROUPS) {
            Response popped = http.get("/api/v1/pop/queue/" + queue + "?wait=true&batch=1&consumerGroup=" + group).expect(200);
            http.post("/api/v1/ack/batch", Bodies.acks(PoppedMessages.of(popped.body()), group)).expect(200).without("\"success\":false");
        }
        return 1;
    }

    private static double idleShare(Bench bench, String queue) throws Exception {
        Broker broker = new Broker(Http.to(bench.httpPort()));
        List<Worker> waiting = OldInstallation.GROUPS.stream().<Worker>map(group -> () ->
            Broker.messages(broker.pop(queue, "wait=true&timeout=10000&consumerGroup=" + group)).size()).toList();
        Usage before = bench.usage();
        double seconds = Load.closedLoop(waiting, Duration.ofSeconds(bench.options().sized(30, 600))).seconds();
        return bench.usage().minus(before).databaseCpu() / seconds;
    }
}
