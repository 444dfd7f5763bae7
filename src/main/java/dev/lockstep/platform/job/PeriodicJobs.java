package dev.lockstep.platform.job;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.metrics.Metrics;
import io.micrometer.core.instrument.Counter;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs every {@link PeriodicJob} in a thread of its own, from the start of the application until its end.
 *
 * <p>EJB timers and scheduled executors alone do not fit. Both follow the server's clock, which may be set back. A repetition that
 * could not be scheduled once is lost. Tasks that become due while the server is suspended are lost or logged as errors. So a
 * {@link ClockedJob} has both an EJB timer and a thread.
 */
@Startup
@Singleton
@DependsOn({"DatabaseMigration", "TimerClock"})
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class PeriodicJobs {
    private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(5);

    @Inject
    private Instance<PeriodicJob> jobs;
    @Inject
    private Metrics metrics;
    @Inject
    private JobLoops started;
    @Inject
    private TimerClock clock;
    @Resource
    private ManagedThreadFactory threads;

    private final Map<String, JobLoop> loops = new TreeMap<>();
    private final List<Thread> running = new ArrayList<>();

    @PostConstruct
    void start() {
        Cell.all().forEach(cell -> cell.run(() -> startJobs(cell)));
    }

    private void startJobs(Cell cell) {
        Map<String, JobLoop> own = new TreeMap<>();
        for (PeriodicJob job : jobs) {
            own.put(cell.isFirst() ? job.name() : job.name() + "-" + cell.name(), loop(job));
        }
        own.values().forEach(JobLoop::prepare);
        own.forEach((name, loop) -> {
            Thread thread = threads.newThread(Cell.bind(loop));
            thread.setName("lockstep-" + name);
            thread.start();
            running.add(thread);
        });
        loops.putAll(own);
        started.addAll(own);
    }

    private JobLoop loop(PeriodicJob job) {
        // Prometheus has a label job of its own, and renames ours
        String[] labels = {"job", job.name(), "periodic_job", job.name()};
        Counter failures = metrics.counter("lockstep.job.failures", "Failures of periodic jobs", labels);
        String timer = Cell.current().name() + "/" + job.name();
        JobLoop loop = job instanceof ClockedJob
            ? new JobLoop(job, failures::increment, (due, ring) -> clock.set(timer, due, Cell.bind(ring)))
            : new JobLoop(job, failures::increment);
        metrics.gauge("lockstep.job.success.age.seconds", "Time since a periodic job last succeeded",
            loop::secondsSinceSuccess, labels);
        metrics.gauge("lockstep.job.duration.seconds", "How long its last successful run took", loop::lastSeconds, labels);
        return loop;
    }

    /** Waits a few seconds for runs to end: what a job does after the application is gone fails. */
    @PreDestroy
    void stop() {
        loops.values().forEach(JobLoop::stop);
        long end = System.nanoTime() + STOP_NANOS;
        try {
            for (Thread thread : running) {
                thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
