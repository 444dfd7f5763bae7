package dev.lockstep.observe;

import dev.lockstep.observe.ReadingBudget.Part;
import dev.lockstep.observe.StatisticsRepository.Activity;
import dev.lockstep.observe.StatisticsRepository.Backlogs;
import dev.lockstep.observe.StatisticsRepository.DeadLetterRow;
import dev.lockstep.observe.StatisticsRepository.QueueRow;
import dev.lockstep.observe.StatisticsRepository.TimerRow;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.retention.RetentionHold;
import dev.lockstep.retention.RetentionHoldRepository;
import dev.lockstep.schedule.ScheduleRepository;
import dev.lockstep.schedule.StalledSchedule;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reads the figures that metrics and the console show, each part only if its tables have changed. */
@ApplicationScoped
public class StatisticsJob implements PeriodicJob {
    /** Everything is read again at this age even if the database counts no changes, because some sessions report their changes late. */
    private static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(10);

    @Inject
    private StatisticsRepository repository;
    @Inject
    private StatisticsMetrics metrics;
    @Inject
    private Transactions transactions;
    @Inject
    private Settings settings;
    @Inject
    private ScheduleRepository schedules;
    @Inject
    private RetentionHoldRepository retention;

    private final ReadingBudget budget = new ReadingBudget(System::nanoTime);
    private Activity seen;
    private volatile Backlogs backlogs;
    private Throughput throughput;
    private List<RetentionHold> holds;
    private List<TimerRow> timers;
    private List<DeadLetterRow> deadLetters;
    private List<StalledSchedule> stalled = List.of();
    private long readAt;
    private boolean hasFailed;
    private volatile Latest latest;

    /**
     * The figures of the last run.
     *
     * @param checkedAt when the run ended, by {@link System#nanoTime()}
     */
    record Latest(Figures figures, List<StalledSchedule> stalled, double oldestSnapshotSeconds, long checkedAt) {
    }

    @Override
    public String name() {
        return "statistics";
    }

    @Override
    public Duration pause() {
        return Duration.ofSeconds(settings.number(Setting.METRICS_INTERVAL_S));
    }

    /** So that there are figures for the first request. */
    @Override
    public void beforeFirstRequest() {
        refresh();
    }

    @Override
    public void run(Run run) {
        refresh();
    }

    /** Null until the database has answered once. */
    Latest latest() {
        return latest;
    }

    /** What was last counted of each queue. */
    List<QueueTotals> totals() {
        return backlogs == null ? List.of() : QueueTotals.of(backlogs);
    }

    private void refresh() {
        Activity activity = transactions.call(repository::activity);
        metrics.showOldestSnapshot(activity.oldestSnapshotSeconds());
        long start = System.nanoTime();
        Figures figures = latest == null ? null : latest.figures();
        boolean isOld = latest == null || start - readAt > MAX_AGE_NANOS;
        boolean isAllowed = budget.allowsRound(settings.number(Setting.METRICS_MAX_LOAD_PERCENT));
        if (hasFailed && !isAllowed) {
            throw new IllegalStateException("the last read of the statistics failed, and the next one is not due yet");
        }
        if (!isOld && !hasChanged(activity)) {
            figures = figures.at(activity.now());
        } else if (isOld || isAllowed) {
            budget.beginRound();
            hasFailed = true;
            figures = read(activity, isOld);
            hasFailed = false;
            metrics.show(figures, (int) settings.number(Setting.METRICS_MAX_BACKLOGS));
            readAt = start;
        }
        latest = new Latest(figures, stalled, activity.oldestSnapshotSeconds(), System.nanoTime());
    }

    private boolean hasChanged(Activity now) {
        return now.backlogs() != seen.backlogs() || now.deadLetters() != seen.deadLetters() || now.schedules() != seen.schedules()
            || haveTimersChanged(now);
    }

    /** Timers also change when one of them becomes overdue. */
    private boolean haveTimersChanged(Activity now) {
        return now.timers() != seen.timers() || timers.stream().anyMatch(tenant -> tenant.nextAt().isBefore(now.now()));
    }

    private Figures read(Activity now, boolean all) {
        if (all || now.backlogs() != seen.backlogs()) {
            Backlogs read = read(Part.BACKLOGS, repository::backlogs);
            holds = read.queues().stream().anyMatch(QueueRow::deletesSettled) ? read(Part.HOLDS, retention::all) : List.of();
            // also null if an earlier run failed behind this place
            throughput = latest == null ? Throughput.of(read, transactions.call(repository::lastHour))
                : throughput.next(read, latest.figures().capturedAt(), now.now());
            backlogs = read;
        }
        if (all || haveTimersChanged(now)) {
            timers = read(Part.TIMERS, () -> repository.timers(Attention.OVERDUE.toSeconds()));
        }
        if (all || now.deadLetters() != seen.deadLetters()) {
            deadLetters = read(Part.DEAD_LETTERS, repository::deadLetters);
        }
        if (all || now.schedules() != seen.schedules() || !stalled.isEmpty()) {
            stalled = read(Part.SCHEDULES, schedules::stalled);
        }
        seen = now;
        return Figures.of(now.now(), backlogs, throughput, timers, deadLetters, holds);
    }

    private <T> T read(Part part, Supplier<T> statements) {
        return budget.read(part, () -> transactions.callLong(statements));
    }
}
