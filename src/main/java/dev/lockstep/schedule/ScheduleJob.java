package dev.lockstep.schedule;

import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.ClockedJob;
import dev.lockstep.platform.job.Polled;
import dev.lockstep.platform.json.BackgroundMemory;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.platform.metrics.Metrics.EnumCounter;
import dev.lockstep.schedule.ScheduleRepository.Planned;
import dev.lockstep.schedule.ScheduleService.Outcome;
import dev.lockstep.timer.TimerFiring;
import io.micrometer.core.instrument.Timer;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs the schedules that are due, and runs again when the next one is. If a transaction with several schedules fails, each gets its own, so one
 * that cannot push does not stop the others.
 */
@ApplicationScoped
public class ScheduleJob implements ClockedJob, Polled {
    /** {@link #read} starts a run earlier if a schedule is due. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    /** Another server, or a call that changes them, has locked the schedules that are due. */
    private static final Duration LOCKED_PAUSE = Duration.ofMillis(50);
    private static final int MAX_AT_ONCE = 100;
    private static final Duration[] BUCKETS = LongStream.of(10, 25, 50, 100, 250, 500, 1000, 2000, 5000, 30_000, 300_000)
        .mapToObj(Duration::ofMillis).toArray(Duration[]::new);

    @Inject
    private ScheduleService service;
    @Inject
    private DeclarationService declarations;
    @Inject
    private ScheduleRepository repository;
    @Inject
    private Transactions transactions;
    @Inject
    private Metrics metrics;
    private EnumCounter<Outcome> runs;
    private Timer lateness;
    private final Map<String, DeploymentSchedules> declared = new ConcurrentHashMap<>();
    private volatile Duration pause = RETRY_PAUSE;
    private volatile Run latest;
    /** Of single schedules. Runs never overlap. */
    private long failures;

    @PostConstruct
    void register() {
        runs = metrics.counter("lockstep.schedule.runs", "Runs of schedules", "outcome", Outcome.class);
        lateness = metrics.histogram("lockstep.schedule.lateness", "Time from a run's instant to its push", BUCKETS);
    }

    @Override
    public String name() {
        return "schedules";
    }

    @Override
    public Duration pause() {
        return pause;
    }

    /** Saves the schedules that the code of a deployment declares, as soon as the database can be reached. */
    public void declare(String deployment, List<ScheduleDefinition> definitions) {
        declared.put(deployment, new DeploymentSchedules(deployment, definitions, declarations, transactions));
        runNow();
    }

    /** Lets another version of a deployment delete the schedules that this one has declared. */
    public void release(String deployment) {
        DeploymentSchedules schedules = declared.get(deployment);
        if (schedules != null) {
            schedules.markUndeployed();
            runNow();
        }
    }

    /** The same for all deployments and at once, because the server stops. */
    public void releaseAll() {
        declared.values().forEach(DeploymentSchedules::markUndeployed);
        try {
            declared.values().removeIf(schedules -> !schedules.maintain());
        } catch (RuntimeException e) {
            System.getLogger(ScheduleJob.class.getName()).log(System.Logger.Level.DEBUG, "The leases of schedules are left to expire", e);
        }
    }

    /** The schedules that a deployment of this node is about to lease or to delete, as of now. */
    Predicate<AbandonedSchedule> lookedAfter() {
        return declared.values().stream().map(DeploymentSchedules::lookedAfter).reduce(any -> false, Predicate::or);
    }

    void wake(@Observes ScheduleService.Replanned event) {
        runNow();
    }

    /** Starts a run at once, or after the current one. */
    void runNow() {
        runWithin(Duration.ZERO);
    }

    private void runWithin(Duration time) {
        Run run = latest;
        if (run != null) {
            run.repeatWithin(time);
        }
    }

    @Override
    public void run(Run run) {
        latest = run;
        pause = RETRY_PAUSE; // if this run fails
        declared.forEach((deployment, schedules) -> save(deployment, schedules, run));
        Duration untilRun = runAll(run);
        pause = Stream.concat(Stream.of(untilRun), declared.values().stream().map(DeploymentSchedules::untilRenewal)).min(Duration::compareTo)
            .orElseThrow();
    }

    /** Finds schedules that another server has saved: it may have been killed before their next run. */
    @Override
    public Runnable read(Pipeline pipeline) {
        Rows<Planned> first = repository.first(pipeline, 1);
        return () -> first.first().ifPresent(planned -> runWithin(planned.left(MAX_PAUSE)));
    }

    private void save(String deployment, DeploymentSchedules schedules, Run run) {
        try {
            if (!schedules.maintain()) {
                declared.remove(deployment, schedules);
            }
        } catch (RuntimeException e) {
            DatabaseFailure.rethrowOutage(e);
            run.failed("the schedules of " + deployment + " could not be saved", e);
        }
    }

    /** Returns how long to sleep. */
    private Duration runAll(Run run) {
        while (run.continues()) {
            List<Planned> first = transactions.call(() -> repository.first(MAX_AT_ONCE));
            Map<UUID, List<String>> due = first.stream().filter(Planned::isDue)
                .collect(Collectors.groupingBy(Planned::tenant, Collectors.mapping(Planned::name, Collectors.toList())));
            if (due.isEmpty()) {
                return first.isEmpty() ? MAX_PAUSE : first.get(0).left(MAX_PAUSE);
            }
            if (due.entrySet().stream().takeWhile(one -> run.continues()).mapToInt(one -> run(one.getKey(), one.getValue(), run)).sum() == 0) {
                return LOCKED_PAUSE;
            }
        }
        return MAX_PAUSE;
    }

    /** Returns how many schedules it has handled. */
    private int run(UUID tenant, List<String> names, Run run) {
        try {
            List<ScheduleService.Result> done = BackgroundMemory.forJob(memory -> {
                memory.cover((long) names.size() * ScheduleDefinition.MAX_PAYLOAD_BYTES);
                return transactions.retry(() -> service.run(tenant, names));
            });
            done.forEach(this::count);
            return done.size();
        } catch (RuntimeException e) {
            DatabaseFailure.rethrowOutage(e);
            if (names.size() > 1) {
                return runEach(tenant, names, run);
            }
            run.failed("the schedule " + names.get(0) + " of tenant " + tenant + " could not push its message", e);
            transactions.retry(() -> service.retryLater(tenant, names.get(0), TimerFiring.error(e)));
            runs.add(Outcome.FAILED);
            failures++;
            return 1;
        }
    }

    /** Each may wait for a lock. The run ends only after a failure, because the next one would otherwise meet the same. */
    private int runEach(UUID tenant, List<String> names, Run run) {
        int handled = 0;
        long failedBefore = failures;
        for (String name : names) {
            handled += run(tenant, List.of(name), run);
            if (failures > failedBefore && !run.continues()) {
                break;
            }
        }
        return handled;
    }

    private void count(ScheduleService.Result done) {
        runs.add(done.outcome());
        if (done.outcome() == Outcome.PUSHED) {
            lateness.record(done.late());
        }
    }
}
