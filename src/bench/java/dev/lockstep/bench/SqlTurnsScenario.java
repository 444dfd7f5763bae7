package dev.lockstep.bench;

import java.sql.SQLException;

/** The time from a push in SQL until it is appended, while a million wait for another queue, and after that. */
record SqlTurnsScenario(String name) implements Scenario {
    private static final int BULK = 1_000_000;

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        SqlQueue bulk = SqlQueue.create(bench, name + "-bulk");
        SqlQueue single = SqlQueue.create(bench, name);
        push(single);
        bench.execute("select count(" + bulk.push() + ") from generate_series(1, " + BULK + ")");
        Totals behind = Totals.none();
        int pushes = 0;
        for (; bulk.appended() < BULK; pushes++) {
            behind = behind.plus(push(single));
        }
        Totals alone = Totals.none();
        for (int i = 0; i < Math.min(pushes, 50); i++) {
            alone = alone.plus(push(single));
        }
        return Result.of(name, "messages", "no bulk", 1, behind, alone).withoutRatio();
    }

    private static Totals push(SqlQueue queue) throws SQLException {
        long before = queue.appended();
        long start = System.nanoTime();
        queue.bench().execute("select " + queue.push());
        queue.awaitAppended(before + 1);
        long nanos = System.nanoTime() - start;
        Latencies latency = new Latencies();
        latency.add(nanos);
        return new Totals(1, 1, nanos / 1e9, latency, Usage.NONE);
    }
}
