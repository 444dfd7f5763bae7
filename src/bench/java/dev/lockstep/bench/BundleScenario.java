package dev.lockstep.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * What waiting for bundles costs. Each bundle is on a work queue, and its first member is the last to be completed.
 *
 * @param isIdle whether 1,000 timers wait, and an operation is a second of that. Otherwise it is the time from the last ack to the callback
 */
record BundleScenario(String name, boolean isIdle) implements Scenario {
    private static final int LARGE = 100_000;
    private static final int TIMERS = 1000;
    private static final int MEMBERS_EACH = 20;
    private static final int SECONDS = 15;
    private static final int ROUNDS = 3;

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        Broker broker = new Broker(Http.to(bench.httpPort()));
        broker.http().post("/api/v1/configure", Map.of("queue", name, "options", Map.of("ordered", false, "leaseTime", 3600)));
        SqlQueue.create(bench, name + "-end");
        if (isIdle) {
            Totals without = rest(bench);
            leaveStragglers(bench, broker, "idle", TIMERS, MEMBERS_EACH);
            LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
            Totals waiting = rest(bench);
            bench.execute("delete from lockstep.timer where queue_name = '" + name + "-end'");
            return Result.of(name, "seconds", "no timers", 1, waiting, without).withoutRatio();
        }
        Totals large = Totals.none();
        Totals small = Totals.none();
        for (int round = 0; round < ROUNDS; round++) {
            large = large.plus(end(broker, leaveStragglers(bench, broker, "large" + round, 1, LARGE).get(0)));
            small = small.plus(end(broker, leaveStragglers(bench, broker, "small" + round, 1, 1).get(0)));
        }
        return Result.of(name, "callbacks", "one member", 1, large, small).withoutRatio();
    }

    /** Pushes bundles with their timers, and completes all members but the first of each. Returns those, leased. */
    private List<JsonNode> leaveStragglers(Bench bench, Broker broker, String run, int bundles, int members) throws SQLException {
        SqlQueue queue = new SqlQueue(bench, name);
        long before = queue.appended();
        bench.execute("""
            select count(lockstep.push('%1$s', n, options => jsonb_build_object('headers',
                jsonb_build_object('lockstep-bundle', '%2$s-' || n %% %3$d)))) from generate_series(1, %3$d * %4$d) n;
            select count(lockstep.set_timer('%1$s-end', n::text, 3600000, n, options => jsonb_build_object('after',
                jsonb_build_object('bundle', '%2$s-' || n, 'queues', array['%1$s'])))) from generate_series(0, %3$d - 1) n"""
            .formatted(name, run, bundles, members));
        queue.awaitAppended(before + (long) bundles * members);
        List<JsonNode> stragglers = Broker.messages(broker.pop(name, "batch=" + bundles));
        for (int left = bundles * (members - 1); left > 0; ) {
            left -= Broker.messages(broker.pop(name, "batch=1000&autoAck=true")).size();
        }
        return stragglers;
    }

    private Totals end(Broker broker, JsonNode last) {
        long start = System.nanoTime();
        broker.ack(last, "completed");
        Broker.messages(broker.pop(name + "-end", "wait=true&timeout=30000&autoAck=true")).get(0);
        long nanos = System.nanoTime() - start;
        Latencies latency = new Latencies();
        latency.add(nanos);
        return new Totals(1, 1, nanos / 1e9, latency, Usage.NONE);
    }

    private static Totals rest(Bench bench) throws SQLException {
        bench.execute("vacuum analyze");
        Usage before = bench.usage();
        LockSupport.parkNanos(Duration.ofSeconds(SECONDS).toNanos());
        return new Totals(SECONDS, SECONDS, SECONDS, new Latencies(), bench.usage().minus(before));
    }
}
