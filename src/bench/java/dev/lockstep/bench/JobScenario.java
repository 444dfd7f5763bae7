package dev.lockstep.bench;

import dev.lockstep.bench.jobs.JobHandlers;
import dev.lockstep.bench.lists.ListHandlers;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipFile;

/** Transactional handlers beside another system, or beside themselves: by turns, on one PostgreSQL. */
record JobScenario(String name, Side product, String against, Side other, Duration commitDelay) implements Scenario {
    static final String SCHEDULER = "db-scheduler";
    static final String ARTEMIS = "Artemis with XA";
    private static final Duration SLOW_COMMIT = Duration.ofMillis(20);
    /** The systems whose code the JVM has compiled. */
    private static final Set<List<Object>> WARM = new HashSet<>();
    /** By the folder of their build. */
    private static final Map<Path, ServerProcess> SERVERS = new HashMap<>();

    JobScenario(String name, Side product, String against, Side other) {
        this(name, product, against, other, Duration.ZERO);
    }

    /** Sets a system up. */
    interface Side {
        Jobs open(Bench bench) throws Exception;
    }

    static List<JobScenario> all() {
        Side ordered = bench -> new HandlerJobs(bench, "jobs_ordered", 100);
        Side single = bench -> new HandlerJobs(bench, "jobs_single", 0);
        Side spring = bench -> SpringJobs.single(bench, "jobs_spring", 0);
        return List.of(
            new JobScenario("jobs-1", single, SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-16", bench -> new HandlerJobs(bench, "jobs_lists", 0), SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-20ms", bench -> new HandlerJobs(bench, "jobs_slow", 0), SCHEDULER, peer("SchedulerJobs", 20)),
            new JobScenario("jobs-20ms-regular", bench -> new HandlerJobs(bench, "jobs_regular", 0), SCHEDULER, peer("SchedulerJobs", 20)),
            // late, because the server's compiler would still take CPU from a peer that needs all of it
            new JobScenario("jobs-ordered", ordered, ARTEMIS, peer("ArtemisJobs", 0)),
            new JobScenario("jobs-queues", bench -> new HandlerJobs(bench, "jobs_queues", 0).toWorkQueue(), ARTEMIS,
                peer("ArtemisJobs", 0)),
            new JobScenario("jobs-spring", spring, SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-spring-16", bench -> SpringJobs.lists(bench, "jobs_spring_16", 16), SCHEDULER, peer("SchedulerJobs", 0)),
            new JobScenario("jobs-spring-ordered", bench -> SpringJobs.single(bench, "jobs_spring_ordered", 100), "work queue", spring),
            new JobScenario("jobs-spring-jms", bench -> SpringJobs.withJms(bench, "jobs_spring_jms"), "@LockstepListener", spring),
            new JobScenario("jobs-jpa-16", bench -> new HandlerJobs(bench, "jobs_jpa_16", 0).toWorkQueue(), "one a transaction",
                bench -> new HandlerJobs(bench, "jobs_jpa", 0).toWorkQueue(), SLOW_COMMIT),
            new JobScenario("jobs-spring-jpa-16", bench -> SpringJobs.withJpa(bench, "jobs_spring_jpa_16", 16), "one a transaction",
                bench -> SpringJobs.withJpa(bench, "jobs_spring_jpa", 1), SLOW_COMMIT),
            new JobScenario("jobs-partitions", bench -> new HandlerJobs(bench, "jobs_scattered", Long.MAX_VALUE), "100 partitions",
                ordered),
            new JobScenario("jobs-members", bench -> new HandlerJobs(bench, "jobs_members", 0).inBundle(), "no members", single),
            new JobScenario("jobs-outside", OutsideJobs::new, "handler", single));
    }

    /** Only the profile {@code bench} has the peers' libraries, and compiles these classes. */
    static Side peer(String type, long millis) {
        return bench -> (Jobs) Class.forName(Jobs.class.getPackageName() + "." + type).getDeclaredConstructor(Bench.class, Duration.class)
            .newInstance(bench, Duration.ofMillis(millis));
    }

    @Override
    public boolean inShortMode() {
        return false;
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
        Duration usual = bench.options().commitDelay();
        Jobs jobs = product.open(bench);
        try {
            List.of(bench, peersBench).forEach(one -> one.delayCommits(commitDelay.isZero() ? usual : commitDelay));
            return byTurns(warm(bench, jobs), peersBench, peer.open(peersBench), peersName);
        } finally {
            List.of(bench, peersBench).forEach(one -> one.delayCommits(usual));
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
            String[] lists = hasLists(war) ? new String[] {ListHandlers.class.getPackageName()} : new String[0];
            server.with("LOCKSTEP_POOL_MAX", "150")
                .running(LockstepArchive.fileWith(war, JobHandlers.class.getPackageName(), lists)).start();
        }
        return Bench.of(options, server);
    }

    private static boolean hasLists(Path war) {
        try (ZipFile zip = new ZipFile(war.toFile())) {
            return zip.stream().anyMatch(entry -> entry.getName().endsWith("/ListHandler.class"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
