package dev.lockstep.bench;

import java.util.List;

/** Transactional handlers beside another system: by turns, on one PostgreSQL. */
record JobScenario(String name, Side product, String against, Side other) implements Scenario {
    static final String SCHEDULER = "db-scheduler";
    static final String ARTEMIS = "Artemis with XA";

    /** Sets a system up. */
    interface Side {
        Jobs open(Bench bench) throws Exception;
    }

    static List<JobScenario> ofHandlers() {
        return List.of(new JobScenario("jobs-ordered", bench -> new HandlerJobs(bench, "jobs_ordered", 100), ARTEMIS, peer("ArtemisJobs")),
            besideScheduler("jobs-1", bench -> new HandlerJobs(bench, "jobs_single", 0)),
            besideScheduler("jobs-16", bench -> new HandlerJobs(bench, "jobs_lists", 0)));
    }

    static List<JobScenario> ofSpring() {
        return List.of(besideScheduler("jobs-spring", bench -> SpringJobs.single(bench, "jobs_spring")),
            besideScheduler("jobs-spring-16", bench -> SpringJobs.lists(bench, "jobs_spring_16", 16)),
            besideScheduler("jobs-spring-jms", bench -> SpringJobs.withJms(bench, "jobs_spring_jms")));
    }

    private static JobScenario besideScheduler(String name, Side product) {
        return new JobScenario(name, product, SCHEDULER, peer("SchedulerJobs"));
    }

    /** Only the profile {@code bench} has the peers' libraries, and compiles these classes. */
    private static Side peer(String type) {
        return bench -> (Jobs) Class.forName(Jobs.class.getPackageName() + "." + type).getDeclaredConstructor(Bench.class)
            .newInstance(bench);
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        return measure(bench, bench, other, against);
    }

    /** The other side is the same work on the server of another build. Spring listeners use this build's starter on both sides. */
    @Override
    public Result measureBeside(Bench bench, Bench baseline) throws Exception {
        return measure(bench, baseline, product, "baseline");
    }

    private Result measure(Bench bench, Bench peersBench, Side peer, String peersName) throws Exception {
        Jobs jobs = product.open(bench);
        try {
            return byTurns(warm(bench, name, jobs), peersBench, peer.open(peersBench), peersName);
        } finally {
            jobs.close();
        }
    }

    private Result byTurns(JobTurns own, Bench bench, Jobs peer, String peersName) throws Exception {
        try {
            JobTurns others = warm(bench, peersName, peer);
            Totals products = Totals.none();
            Totals peers = Totals.none();
            for (int i = 0; i < bench.options().slices(); i++) {
                products = products.plus(own.turn(bench.options().slice()));
                peers = peers.plus(others.turn(bench.options().slice()));
            }
            own.check();
            others.check();
            return Result.of(name, "jobs", peersName, Jobs.AT_ONCE, products, peers);
        } finally {
            peer.close();
        }
    }

    private static JobTurns warm(Bench bench, String side, Jobs jobs) throws Exception {
        JobTurns turns = new JobTurns(bench, jobs);
        WarmUp.run(bench, side, turns::turn);
        return turns;
    }
}
