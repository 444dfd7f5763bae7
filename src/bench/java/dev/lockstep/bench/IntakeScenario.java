package dev.lockstep.bench;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * How fast a node appends pushes that were committed in SQL, under a burden and without it.
 *
 * @param underSnapshot whether the burden is an old snapshot, under which 1,000 pushes a second have passed. Otherwise a million wait
 */
record IntakeScenario(String name, boolean underSnapshot) implements Scenario {
    private static final int FEW = 100_000;
    private static final int MANY = 1_000_000;
    private static final int PUSHERS = 4;
    private static final int PER_SECOND = 1000;

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        SqlQueue queue = SqlQueue.create(bench, name);
        move(queue, FEW);
        Totals burdened = underSnapshot ? underSnapshot(queue) : move(queue, MANY);
        bench.execute("vacuum lockstep.intake, lockstep.partition");
        return Result.of(name, "messages", underSnapshot ? "no snapshot" : "100,000 wait", 1, burdened,
            move(queue, FEW).plus(move(queue, FEW)));
    }

    private static Totals underSnapshot(SqlQueue queue) throws Exception {
        List<Worker> pushers = new ArrayList<>();
        try (Connection old = queue.bench().database(); Statement statement = old.createStatement()) {
            statement.execute("begin isolation level repeatable read; select count(*) from lockstep.queue");
            while (pushers.size() < PUSHERS) {
                pushers.add(new SqlWorker(queue.bench().database(), (any, to, round) -> 1, "select " + queue.push()));
            }
            long before = queue.appended();
            queue.awaitAppended(before + Load.paced(pushers, queue.bench().options().snapshot(), PER_SECOND).items());
            return move(queue, FEW);
        } finally {
            for (Worker pusher : pushers) {
                pusher.close();
            }
        }
    }

    /** Measures from the commit of one transaction with all of the pushes. */
    private static Totals move(SqlQueue queue, int messages) throws SQLException {
        long before = queue.appended();
        queue.bench().execute("select count(" + queue.push() + "::text) from generate_series(1, " + messages + ")");
        Usage used = queue.bench().usage();
        long start = System.nanoTime();
        queue.awaitAppended(before + messages);
        return new Totals(messages, messages, (System.nanoTime() - start) / 1e9, new Latencies(), queue.bench().usage().minus(used));
    }
}
