package dev.lockstep.bench;

import dev.lockstep.bench.jobs.JobHandlers;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Transactional handlers beside another system, or beside themselves: by turns, on one PostgreSQL. */
record JobScenario(String name, Side product, String against, Side other) implements Scenario {
    static final String SCHEDULER = "db-scheduler";
    static final String ARTEMIS = "Artemis with XA";
    /** The systems whose code the JVM has compiled. */
    private static final Set<List<Object>> WARM = new HashSet<>();
    /** By the folder of their build. */
    private static final Map<Path, ServerProcess> SERVERS = new HashMap<>();

    /** Sets a system up. */
    interface Side {
        Jobs open(Bench bench) throws Exception;
    }

    static List<JobScenario> all() {
        Side ordered = bench -> new HandlerJobs(bench, "jobs_ordered", 100);
        Side single = bench -> new HandlerJobs(bench, "jobs_single", 0);
        Side spring = bench -> new SpringJobs(bench, "jobs_spring", 0, 1);
        return List.of(
            new JobScenario("jobs-1", single, SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-16", bench -> new HandlerJobs(bench, "jobs_shared", 0), SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-20ms", bench -> new HandlerJobs(bench, "jobs_slow", 0), SCHEDULER, peer("SchedulerJobs", 20)),
            new JobScenario("jobs-20ms-regular", bench -> new HandlerJobs(bench, "jobs_regular", 0), SCHEDULER, peer("SchedulerJobs", 20)),
            // late, because the server's compiler would still take CPU from a peer that needs all of it
            new JobScenario("jobs-ordered", ordered, ARTEMIS, peer("ArtemisJobs", 0)),
            new JobScenario("jobs-queues", bench -> new HandlerJobs(bench, "jobs_queues", 0).toWorkQueue(), ARTEMIS,
                peer("ArtemisJobs", 0)),
            new JobScenario("jobs-spring", spring, SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-spring-16", bench -> new SpringJobs(bench, "jobs_spring_16", 0, 16), SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-spring-ordered", bench -> new SpringJobs(bench, "jobs_spring_ordered", 100, 1), "work queue", spring),
            new JobScenario("jobs-partitions", bench -> new HandlerJobs(bench, "jobs_scattered", Long.MAX_VALUE), "100 partitions",
                ordered),
            new JobScenario("jobs-members", bench -> new HandlerJobs(bench, "jobs_members", 0).inBundle(), "no members", single),
            new JobScenario("jobs-outside", OutsideJobs::new, "handler", single));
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
        Bench bench = serverOf(Path.of(System.getProperty("test.war")).getParent(), ofHttp.options());
        Jobs jobs = product.open(bench);
        try {
            return byTurns(warm(bench, jobs), bench, other.open(bench), against);
        } finally {
            jobs.close();
        }
    }

    /** The other side is the same handler in the server that another checkout has built into this folder. */
    Result measureBeside(Path target, BenchOptions options) throws Exception {
        Bench bench = serverOf(Path.of(System.getProperty("test.war")).getParent(), options);
        Bench baseline = serverOf(target, options);
        return byTurns(warm(bench, product.open(bench)), baseline, product.open(baseline), "baseline");
    }

    private static Bench serverOf(Path target, BenchOptions options) {
        ServerProcess server = SERVERS.get(target);
        if (server == null) {
            server = Bench.prepared(options, ServerProcess.builtIn(target, "bench-jobs-" + SERVERS.size()));
            SERVERS.put(target, server);
            server.with("LOCKSTEP_POOL_MAX", "150")
                .running(LockstepArchive.fileWith(target.resolve("lockstep.war"), JobHandlers.class.getPackageName())).start();
        }
        return Bench.of(options, server);
    }

    private Result byTurns(JobTurns own, Bench bench, Jobs peer, String peersName) throws Exception {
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
            return Result.of(name, "jobs", peersName, Jobs.AT_ONCE, products, peers);
        } finally {
            peer.close();
        }
    }

    private static JobTurns warm(Bench bench, Jobs jobs) throws Exception {
        JobTurns turns = new JobTurns(bench, jobs);
        turns.warmUp(WARM.add(List.of(bench.httpPort(), jobs.getClass())) ? bench.options().firstWarmUp() : bench.options().warmUp());
        return turns;
    }

    /** Stops the servers that these scenarios share. */
    static void end() {
        SERVERS.values().forEach(ServerProcess::close);
    }
}
