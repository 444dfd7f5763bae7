package dev.lockstep.bench;

import dev.lockstep.bench.PlainTurn.Backlog;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Measures how Lockstep and db-scheduler, in turns, start on a difficult backlog. The short mode has a tenth of the jobs. */
@NullMarked
record BadDayScenario(String name, PlainJobs.Side product, Backlog full) implements Scenario {
    private static final int TURNS = 2;

    static List<BadDayScenario> all() {
        Backlog storm = new Backlog(21_000, 20_000, 1, false, 1000);
        return List.of(new BadDayScenario("storm", PlainScenario.CLIENT, storm),
            new BadDayScenario("storm-batched", PlainScenario.BATCHED, storm),
            new BadDayScenario("abandoned", PlainScenario.CLIENT, new Backlog(100_000, 0, 1, true, 10_000)),
            new BadDayScenario("deep", PlainScenario.CLIENT, new Backlog(300_000, 0, 3, false, 10_000)));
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
        int part = bench.options().sized(10, 1);
        Backlog backlog = new Backlog(full.jobs() / part, full.failing() / part, full.priorities(), full.isAbandoned(),
            full.measured() / part);
        PlainScenario.warmUp(bench, product);
        Totals products = Totals.none();
        Totals peers = Totals.none();
        long first = 0;
        long peersFirst = 0;
        for (int i = 0; i < TURNS; i++) {
            PlainTurn own = PlainTurn.take(bench, product, backlog);
            PlainTurn peer = PlainTurn.take(bench, PlainScenario.SCHEDULER, backlog);
            products = products.plus(own.fromStart());
            peers = peers.plus(peer.fromStart());
            first += own.millisToFirstJob();
            peersFirst += peer.millisToFirstJob();
        }
        return Result.of(name, "jobs", JobScenario.SCHEDULER, Jobs.AT_ONCE, products, peers)
            .withNote("the first job succeeded after %d ms, against %d ms".formatted(first / TURNS, peersFirst / TURNS));
    }
}
