package dev.lockstep.bench;

import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.testing.Http;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.Mode;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Long jobs of a Spring listener in regular mode, on a small pool. The limit is the rate at which no thread is ever idle. */
record SpringRegularScenario(String name) implements Scenario {
    private static final String QUEUE = "jobs_spring_regular";
    private static final int CONCURRENCY = 200;
    private static final int POOL = 10;
    private static final Duration JOB = Duration.ofSeconds(1);

    record Listener(JdbcTemplate jdbc, Semaphore finished) {
        @LockstepListener(queue = QUEUE, mode = Mode.REGULAR, concurrency = "" + CONCURRENCY)
        void run(Message message) throws InterruptedException {
            Thread.sleep(JOB.toMillis());
            jdbc.update("insert into " + QUEUE + " (job) values (?)", message.transactionId());
            finished.release();
        }
    }

    static final class Finished {
        @Bean
        Semaphore finishedJobs() {
            return new Semaphore(0);
        }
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
        int warmUpRounds = bench.options().sized(20, 120);
        int rounds = bench.options().sized(15, 60);
        // further rounds keep all threads busy until the measurement ends
        int allRounds = warmUpRounds + rounds + 2;
        bench.postgres().execute("create table " + QUEUE + " (job text)");
        Http.to(bench.httpPort()).post("/api/v1/configure", Map.of("queue", QUEUE, "options", Map.of("ordered", false)));
        try (HttpConnection pusher = bench.http()) {
            for (int round = 0; round < allRounds; round++) {
                pusher.post("/api/v1/push", Bodies.push(QUEUE, "Default", round + "-", 0, CONCURRENCY)).expect(201);
            }
        }
        long jobs = (long) rounds * CONCURRENCY;
        Totals measured;
        try (ConfigurableApplicationContext application = new Application("http://localhost:" + bench.httpPort(), bench.postgres())
                .with("spring.datasource.hikari.maximum-pool-size", POOL).start(Finished.class, Listener.class)) {
            Semaphore finished = application.getBean(Semaphore.class);
            awaitRounds(finished, warmUpRounds);
            long start = System.nanoTime();
            Usage before = bench.usage();
            awaitRounds(finished, rounds);
            measured = new Totals(jobs, jobs, (System.nanoTime() - start) / 1e9, new Latencies(), bench.usage().minus(before));
            awaitRounds(finished, allRounds - warmUpRounds - rounds);
        }
        if (bench.postgres().number("select count(*) - count(distinct job) from " + QUEUE) != 0) {
            throw new IllegalStateException("a job ran twice");
        }
        return Result.of(name, "jobs", "no idle thread", CONCURRENCY, measured,
            new Totals(jobs, jobs, rounds * JOB.toSeconds(), new Latencies(), Usage.NONE));
    }

    private static void awaitRounds(Semaphore finished, int rounds) throws InterruptedException {
        if (!finished.tryAcquire(rounds * CONCURRENCY, 10, TimeUnit.MINUTES)) {
            throw new IllegalStateException("the jobs do not finish");
        }
    }
}
