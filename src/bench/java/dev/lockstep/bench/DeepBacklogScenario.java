package dev.lockstep.bench;

import org.jspecify.annotations.NullMarked;

/** Compares a deep backlog with the same jobs without priorities, on this build or on the baseline. Both are filled only once. */
@NullMarked
record DeepBacklogScenario(String name, int priorities) implements Scenario {
    private static final int JOBS = 300_000;
    private static final int JOBS_OF_A_TURN = 2500;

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
        return measure(bench, bench, "no priorities");
    }

    /** Only the jobs without priorities are compared with the baseline. */
    Result measureBeside(Bench bench, Bench baseline) throws Exception {
        return priorities > 1 ? measure(bench) : measure(bench, baseline, "baseline");
    }

    private Result measure(Bench bench, Bench other, String against) throws Exception {
        Side own = new Side(bench, priorities);
        Side plain = new Side(other, 1);
        own.warmUp();
        plain.warmUp();
        for (int i = 0; i < bench.options().slices(); i++) {
            own.takeTurn();
            plain.takeTurn();
        }
        return Result.of(name, "jobs", against, Jobs.AT_ONCE, own.totals, plain.totals);
    }

    private static final class Side {
        private final Bench bench;
        private final int priorities;
        private final PlainJobs jobs;
        private int left = JOBS;
        private Totals totals = Totals.none();

        Side(Bench bench, int priorities) throws Exception {
            this.bench = bench;
            this.priorities = priorities;
            jobs = PlainScenario.CLIENT.open(bench);
            jobs.add(JOBS, priorities);
        }

        /** On other queues, so that the first turn starts on an unread backlog. */
        void warmUp() throws Exception {
            WarmUp.run(bench, bench.options().warmUp(), length -> PlainTurn.take(bench, PlainScenario.CLIENT, backlog(JOBS_OF_A_TURN)));
        }

        void takeTurn() throws Exception {
            totals = totals.plus(PlainTurn.resume(bench, jobs, backlog(left)).fromStart());
            left = (int) jobs.left();
        }

        private PlainTurn.Backlog backlog(int size) {
            return new PlainTurn.Backlog(size, 0, priorities, false, JOBS_OF_A_TURN);
        }
    }
}
