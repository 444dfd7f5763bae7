package dev.lockstep.bench;

import dev.lockstep.bench.PlainTurn.Backlog;
import org.jspecify.annotations.NullMarked;

/** Measures how soon Lockstep and db-scheduler, in turns, reach the healthy jobs behind many that keep failing. */
@NullMarked
record BadDayScenario(String name) implements Scenario {
    private static final int TURNS = 2;
    private static final Backlog STORM = new Backlog(2100, 2000, 100);

    @Override
    public Result measure(Bench bench) throws Exception {
        WarmUp.run(bench, name, length -> PlainTurn.take(bench, PlainScenario.CLIENT, STORM));
        WarmUp.run(bench, JobScenario.SCHEDULER, length -> PlainTurn.take(bench, PlainScenario.SCHEDULER, STORM));
        Totals products = Totals.none();
        Totals peers = Totals.none();
        long first = 0;
        long peersFirst = 0;
        for (int i = 0; i < TURNS; i++) {
            PlainTurn own = PlainTurn.take(bench, PlainScenario.CLIENT, STORM);
            PlainTurn peer = PlainTurn.take(bench, PlainScenario.SCHEDULER, STORM);
            products = products.plus(own.fromStart());
            peers = peers.plus(peer.fromStart());
            first += own.millisToFirstJob();
            peersFirst += peer.millisToFirstJob();
        }
        return Result.of(name, "jobs", JobScenario.SCHEDULER, Jobs.AT_ONCE, products, peers)
            .withNote("the first job succeeded after %d ms, against %d ms".formatted(first / TURNS, peersFirst / TURNS));
    }
}
