package dev.lockstep.bench;

import dev.lockstep.bench.jobs.JobHandlers;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Transactional handlers beside another system: by turns, on one PostgreSQL. */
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
        Side scheduler = peer("SchedulerJobs");
        Side spring = bench -> SpringJobs.single(bench, "jobs_spring");
        return List.of(
            new JobScenario("jobs-ordered", bench -> new HandlerJobs(bench, "jobs_ordered", 100), ARTEMIS, peer("ArtemisJobs")),
            new JobScenario("jobs-1", bench -> new HandlerJobs(bench, "jobs_single", 0), SCHEDULER, scheduler),
            new JobScenario("jobs-16", bench -> new HandlerJobs(bench, "jobs_lists", 0), SCHEDULER, scheduler),
            new JobScenario("jobs-spring", spring, SCHEDULER, scheduler),
            new JobScenario("jobs-spring-16", bench -> SpringJobs.lists(bench, "jobs_spring_16", 16), SCHEDULER, scheduler),
            new JobScenario("jobs-spring-jms", bench -> SpringJobs.withJms(bench, "jobs_spring_jms"), "@LockstepListener", spring));
    }

    /** Only the profile {@code bench} has the peers' libraries, and compiles these classes. */
    private static Side peer(String type) {
        return bench -> (Jobs) Class.forName(Jobs.class.getPackageName() + "." + type).getDeclaredConstructor(Bench.class)
            .newInstance(bench);
    }

    @Override
    public Needs needs() {
        return Needs.JOB_SERVER;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        return measure(bench, bench, other, against);
    }

    /** The other side is the same work on the server of another build. Spring listeners use this build's starter on both sides. */
    Result measureBeside(Bench bench, Bench baseline) throws Exception {
        return measure(bench, baseline, product, "baseline");
    }

    private Result measure(Bench bench, Bench peersBench, Side peer, String peersName) throws Exception {
        Jobs jobs = product.open(bench);
        try {
            return byTurns(warm(bench, jobs), peersBench, peer.open(peersBench), peersName);
        } finally {
            jobs.close();
        }
    }

    /** The server with the handlers, from the build in this folder. The first call starts it. */
    static Bench serverOf(Path target, BenchOptions options) {
        ServerProcess server = SERVERS.get(target);
        if (server == null) {
            server = Bench.prepared(options, ServerProcess.builtIn(target, "bench-jobs-" + SERVERS.size()));
            SERVERS.put(target, server);
            Path war = target.resolve("lockstep.war");
            server.with("LOCKSTEP_POOL_MAX", "150")
                .running(LockstepArchive.fileWith(war, JobHandlers.class.getPackageName())).start();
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

    static JobTurns warm(Bench bench, Jobs jobs) throws Exception {
        JobTurns turns = new JobTurns(bench, jobs);
        turns.warmUp(WARM.add(List.of(bench.httpPort(), jobs.getClass())) ? bench.options().firstWarmUp() : bench.options().warmUp());
        return turns;
    }

    /** Stops the servers that these scenarios share. */
    static void end() {
        SERVERS.values().forEach(ServerProcess::close);
    }
}
