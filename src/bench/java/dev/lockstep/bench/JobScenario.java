package dev.lockstep.bench;

import dev.lockstep.bench.jobs.JobHandlers;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Transactional handlers beside another system, or beside themselves: by turns, on one PostgreSQL. */
record JobScenario(String name, Side product, String against, Side other) implements Scenario {
    private static final String SCHEDULER = "db-scheduler";
    private static final String NO_SNAPSHOT = "no snapshot";
    /** The systems whose code the JVM has compiled. */
    private static final Set<Class<?>> WARM = new HashSet<>();
    private static ServerProcess server;

    /** Sets a system up. */
    interface Side {
        Jobs open(Bench bench) throws Exception;
    }

    static List<JobScenario> all() {
        Side ordered = bench -> new HandlerJobs(bench, "jobs_ordered", 100);
        Side single = bench -> new HandlerJobs(bench, "jobs_single", 0);
        return List.of(
            new JobScenario("jobs-ordered", ordered, "Artemis with XA", peer("ArtemisJobs", 0)),
            new JobScenario("jobs-1", single, SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-16", bench -> new HandlerJobs(bench, "jobs_shared", 0), SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-20ms", bench -> new HandlerJobs(bench, "jobs_slow", 0), SCHEDULER, peer("SchedulerJobs", 20)),
            new JobScenario("jobs-partitions", bench -> new HandlerJobs(bench, "jobs_scattered", Long.MAX_VALUE), "100 partitions",
                ordered),
            new JobScenario("jobs-backlog", bench -> new HandlerJobs(bench, "jobs_backlog", 0).behind(1_000_000, 100_000), "small queue",
                single),
            new JobScenario("jobs-snapshot", single, NO_SNAPSHOT, single));
    }

    /** Only the profile {@code bench} has the peers' libraries, and compiles these classes. */
    private static Side peer(String type, long millis) {
        return bench -> (Jobs) Class.forName(Jobs.class.getPackageName() + "." + type).getDeclaredConstructor(Bench.class, Duration.class)
            .newInstance(bench, Duration.ofMillis(millis));
    }

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Result measure(Bench ofHttp) throws Exception {
        if (server == null) {
            server = ServerProcess.named("bench-jobs").asInProduction().withOwnPostgres().with("LOCKSTEP_POOL_MAX", "100")
                .running(LockstepArchive.fileWith(JobHandlers.class.getPackageName())).start();
        }
        Bench bench = new Bench(ofHttp.options(), server.httpPort(), server.database(), server.pid(), server.postgres().pid());
        JobTurns own = warm(bench, product.open(bench));
        if (against.equals(NO_SNAPSHOT)) {
            return underSnapshot(bench, own);
        }
        Jobs peer = other.open(bench);
        try {
            JobTurns others = warm(bench, peer);
            Totals products = Totals.none();
            Totals peers = Totals.none();
            for (int i = 0; i < bench.options().slices(); i++) {
                products = products.plus(own.turn(bench.options().slice()));
                peers = peers.plus(others.turn(bench.options().slice()));
            }
            own.check();
            others.check();
            return Result.of(name, "jobs", against, Jobs.AT_ONCE, products, peers);
        } finally {
            peer.close();
        }
    }

    /** A snapshot concerns the whole database, so this measures before and after. */
    private Result underSnapshot(Bench bench, JobTurns own) throws Exception {
        Duration length = bench.options().slice().multipliedBy(bench.options().slices());
        Totals before = own.turn(length);
        try (Connection old = bench.database(); Statement statement = old.createStatement()) {
            statement.execute("begin isolation level repeatable read; select count(*) from lockstep.queue");
            own.warmUp(bench.options().snapshot());
            Totals after = own.turn(length);
            own.check();
            return Result.of(name, "jobs", against, Jobs.AT_ONCE, after, before);
        }
    }

    private static JobTurns warm(Bench bench, Jobs jobs) throws Exception {
        JobTurns turns = new JobTurns(bench, jobs);
        turns.warmUp(WARM.add(jobs.getClass()) ? bench.options().firstWarmUp() : bench.options().warmUp());
        return turns;
    }

    /** Stops the server that these scenarios share. */
    static void end() {
        if (server != null) {
            server.close();
        }
    }
}
