package dev.lockstep.timer;

import dev.lockstep.append.Campaigns;
import dev.lockstep.append.DueMessages;
import dev.lockstep.append.DueMessages.Scope;
import dev.lockstep.append.SideBySide;
import dev.lockstep.internal.Causes;
import dev.lockstep.message.PartitionName;
import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.batch.Lanes;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.MissingKeyRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.job.ClockedJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import dev.lockstep.platform.job.Polled;
import dev.lockstep.platform.json.BackgroundMemory;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.timer.TimerFiringRepository.Due;
import dev.lockstep.timer.TimerFiringRepository.DueTimer;
import dev.lockstep.timer.TimerFiringRepository.Found;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Fires all timers that are due, in transactions of limited size. If one fails, {@link DueMessages} tries the timers of each partition
 * alone, and then each timer.
 */
@ApplicationScoped
public class TimerFiring implements ClockedJob, Polled, DueMessages.Source<Due>, Campaigns.Backlog<Due> {
    /** If no timer is known to be due earlier. */
    private static final Duration PAUSE = Duration.ofSeconds(10);
    /** {@link #read} finds timers that are due later. */
    private static final long NEXT_READ_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Names of timers that are read at once. Their payloads are not. */
    private static final int MAX_FOUND = 50_000;
    /** The same beside a campaign, where several searches may have a page each. */
    private static final int MAX_FOUND_BESIDE = 10_000;
    /** The same in a run that must end after a moment. */
    private static final int MAX_FOUND_BRIEFLY = 2000;
    /** While all due timers are blocked, the pause is so many times as long as the search that passes them. */
    private static final int PAUSE_PER_SEARCH = 10;
    /** Timers of one transaction. */
    static final int MAX_TIMERS = 256;
    /** Payloads of one transaction, unless a single timer has more. */
    static final long MAX_BYTES = 4L * 1024 * 1024;
    /** A timer may be committed so long after a search that did not see it, although it was due. */
    private static final Duration MARGIN = Duration.ofSeconds(5);
    /** No timer is due before. */
    private static final Instant EARLIEST = Instant.EPOCH.plus(TimerParser.MIN_DELAY);
    private static final long SEARCH_ALL_NANOS = PAUSE.minusSeconds(1).toNanos();

    @Inject
    private TimerFiringService service;
    @Inject
    private TimerFiringRepository repository;
    @Inject
    private TimerMetrics metrics;
    @Inject
    private Transactions transactions;
    @Inject
    private Lanes lanes;
    @Inject
    private OwnThreads threads;
    @Inject
    private Settings settings;
    @Inject
    private Switches switches;
    @Inject
    private AfterCommit afterCommit;

    private final HeldDestinations held = new HeldDestinations();
    private final Campaigns<Due> campaigns = new Campaigns<>(this, System::nanoTime);
    /** Whether the oldest due timers are locked. There may be more of them than a search returns. */
    private volatile boolean passesLocked;
    private Retries retries;
    private volatile Duration pause = PAUSE;
    private volatile Run latest;
    private volatile boolean searchesAll = true;
    private long searchedAllAt;
    private volatile Instant searchFrom = EARLIEST;

    /**
     * When to try a timer again that could not fire (contract section D.4).
     *
     * @param minMillis the pause after the first failure; it doubles after each further one
     * @param maxMillis the longest pause
     * @param transientMillis the pause after a failure that is not the timer's fault; such failures are not counted
     * @param maxAttempts the number of failures after which a timer becomes a dead letter
     */
    record Retries(long minMillis, long maxMillis, long transientMillis, int maxAttempts) {
        private static final int MAX_DOUBLINGS = 62;

        /** The pause after a failure, if {@code earlier} others came before it. */
        long millisAfter(int earlier) {
            int doublings = Math.min(earlier, MAX_DOUBLINGS);
            return minMillis > maxMillis >> doublings ? maxMillis : minMillis << doublings;
        }

        boolean isLast(int earlier) {
            return earlier + 1 >= maxAttempts;
        }
    }

    @PostConstruct
    void configure() {
        retries = new Retries(settings.number(Setting.TIMER_BACKOFF_MIN_MS), settings.number(Setting.TIMER_BACKOFF_MAX_MS),
            settings.number(Setting.TIMER_TRANSIENT_BACKOFF_MS), (int) settings.number(Setting.TIMER_MAX_ATTEMPTS));
    }

    @Override
    public String name() {
        return "timers";
    }

    @Override
    public Duration pause() {
        return pause;
    }

    @Override
    public void run(Run run) {
        latest = run;
        pause = Duration.ofMillis(retries.transientMillis()); // if this run fails
        if (isOn() && !DueMessages.appendAll(this, run, new SideBySide<>(lanes, threads, Due::destination, this::messagesOf), campaigns)) {
            // another server, or a call that changes them, has locked the timers that are due
            passesLocked = true;
            ringAfterTick(0);
        }
        pause = PAUSE;
    }

    private void ringAfterTick(long atLeastNanos) {
        runWithin(Duration.ofNanos(Math.max(atLeastNanos, TimeUnit.MILLISECONDS.toNanos(settings.number(Setting.TIMER_TICK_MS)))));
    }

    @Override
    public boolean isOn() {
        return switches.isOn(Switch.TIMERS_FIRE);
    }

    @Override
    public List<List<Due>> due() {
        if (!held.isEmpty()) {
            // what was found before may follow timers that were passed over
            campaigns.searchAgain();
        }
        List<Due> passed = held.refresh();
        boolean isBlocked = passesLocked || !passed.isEmpty();
        Found found = search(isBlocked ? 1 : mostFound());
        passesLocked = false;
        List<Due> due = isBlocked && !found.due().isEmpty() ? free(found.due().get(0), passed) : found.due();
        if (due.isEmpty()) {
            ringForNext(found);
        }
        return divide(due);
    }

    private int mostFound() {
        return latest.isBrief() ? MAX_FOUND_BRIEFLY : MAX_FOUND;
    }

    @Override
    public Object queueOf(Due timer) {
        return Map.entry(timer.tenant(), timer.key().queue());
    }

    @Override
    public int messagesOf(Due timer) {
        return 1;
    }

    @Override
    public Campaigns.Page<Due> dueBeside(List<Due> leftOut, Optional<Instant> from) {
        Found found = transactions.call(() -> repository.searchBeside(from.orElse(searchFrom), leftOut, MAX_FOUND_BESIDE));
        return new Campaigns.Page<>(divide(found.due()), startAfter(found));
    }

    /** The timers that can fire although others are blocked. This search costs more, so it ends once the oldest timer is free. */
    private List<Due> free(Due oldest, List<Due> passed) {
        long start = System.nanoTime();
        List<Due> free = transactions.call(() -> repository.searchFree(oldest.dueAt(), passed, mostFound()));
        passesLocked = !free.contains(oldest);
        if (free.isEmpty()) {
            ringAfterTick(PAUSE_PER_SEARCH * (System.nanoTime() - start));
        }
        return free;
    }

    private void ringForNext(Found found) {
        if (found.microsUntilNext() != null) {
            runWithin(Duration.of(found.microsUntilNext(), ChronoUnit.MICROS));
        }
    }

    /** Finds timers of which no event has come: of other servers, and of those that were scheduled long ago. */
    @Override
    public Runnable read(Pipeline pipeline) {
        Supplier<Found> search = repository.search(pipeline, searchFrom, 1);
        return () -> {
            Found found = search.get();
            if (!found.due().isEmpty()) {
                if (isOn()) {
                    runWithin(Duration.ZERO);
                }
            } else {
                searchFrom = startAfter(found);
                ringForNext(found);
            }
        };
    }

    /**
     * Begins where the last search ended. A search of all timers also reads those that have fired since the oldest snapshot of any session,
     * so it is rare. It finds timers that another server scheduled for the past, or committed late.
     */
    private Found search(int limit) {
        if (searchesAll || System.nanoTime() - searchedAllAt > SEARCH_ALL_NANOS) {
            searchesAll = false;
            searchedAllAt = System.nanoTime();
            searchFrom = EARLIEST;
            campaigns.searchAgain();
        }
        Found found = transactions.call(() -> repository.search(searchFrom, limit));
        searchFrom = startAfter(found);
        return found;
    }

    /** Where the next search begins. */
    private static Instant startAfter(Found found) {
        return (found.due().isEmpty() ? found.now() : found.due().get(0).dueAt()).minus(MARGIN);
    }

    /**
     * Divides timers into lists for one transaction each, the longest due first. A list has timers of one tenant, because one statement
     * locks their partitions.
     */
    static List<List<Due>> divide(List<Due> due) {
        List<List<Due>> lists = new ArrayList<>();
        due.stream().collect(Collectors.groupingBy(Due::tenant)).values().forEach(timers -> {
            int start = 0;
            long bytes = 0;
            for (int i = 0; i < timers.size(); i++) {
                bytes += timers.get(i).bytes();
                if (i - start == MAX_TIMERS || i > start && bytes > MAX_BYTES) {
                    lists.add(timers.subList(start, i));
                    start = i;
                    bytes = timers.get(i).bytes();
                }
            }
            lists.add(timers.subList(start, timers.size()));
        });
        lists.sort(Comparator.comparing(timers -> timers.get(0).dueAt()));
        return lists;
    }

    @Override
    public boolean append(List<Due> due) {
        List<TimerKey> keys = held.others(due).stream().map(Due::key).toList();
        if (keys.isEmpty()) {
            return false;
        }
        List<DueTimer> fired =
            BackgroundMemory.forJob(memory -> transactions.retry(() -> service.fire(due.get(0).tenant(), keys, held.lockWait(), memory)));
        metrics.countFired(fired);
        return !fired.isEmpty();
    }

    /** By partition, and then one by one unless a lock is the cause. */
    @Override
    public List<List<Due>> split(List<Due> due, Scope scope) {
        Map<TimerKey, PartitionName> destinations = stillDue(due).stream().collect(Collectors.toMap(DueTimer::key, DueTimer::destination));
        List<List<Due>> byPartition = List.copyOf(due.stream().filter(one -> destinations.containsKey(one.key()))
            .collect(Collectors.groupingBy(one -> destinations.get(one.key()), LinkedHashMap::new, Collectors.toList())).values());
        return byPartition.size() != 1 || scope == Scope.MOMENT ? byPartition : byPartition.get(0).stream().map(List::of).toList();
    }

    @Override
    public void setAside(List<Due> due, RuntimeException failure, Run run) {
        List<DueTimer> timers = stillDue(due);
        if (Scope.of(failure) == Scope.MESSAGE && due.size() == 1) {
            timers.forEach(timer -> retryOrGiveUp(timer, run, failure));
        } else if (DatabaseFailure.of(failure) == DatabaseFailure.LOCKED || failure instanceof MissingKeyRefusal) {
            // they keep their due times, and so their order
            due.forEach(timer -> held.add(timer, Duration.ofMillis(retries.transientMillis())));
        } else if (!timers.isEmpty()) {
            transactions.call(() -> repository.postpone(timers, retries.transientMillis()));
        }
    }

    private List<DueTimer> stillDue(List<Due> due) {
        List<TimerKey> keys = due.stream().map(Due::key).toList();
        return BackgroundMemory.forJob(memory -> transactions.call(() -> repository.lock(due.get(0).tenant(), keys, memory)).stream()
            .map(DueTimer::withoutPayload).toList());
    }

    private void retryOrGiveUp(DueTimer timer, Run run, RuntimeException failure) {
        String name = "timer " + timer.key() + " of tenant " + timer.tenant();
        run.failed(name + " could not fire (attempt " + (timer.attempts() + 1) + ")", failure);
        if (retries.isLast(timer.attempts())) {
            try {
                if (BackgroundMemory.forJob(memory -> transactions.retry(() -> service.deadLetter(timer, error(failure), memory)))) {
                    metrics.count(TimerMetrics.Failure.DEAD_LETTERED);
                }
                return;
            } catch (RuntimeException e) {
                if (Scope.of(e) == Scope.DATABASE) {
                    throw e;
                }
                run.failed(name + " could not become a dead letter", e);
            }
        }
        transactions.call(() -> repository.countFailure(timer, error(failure), retries.millisAfter(timer.attempts())));
        metrics.count(TimerMetrics.Failure.RETRIED);
    }

    /** What is stored with the timer: a code and a message. The database's own message is left out, because it may quote data. */
    public static String error(Throwable failure) {
        for (Throwable cause : Causes.of(failure).toList()) {
            if (cause instanceof Refusal refusal) {
                return refusal.code().wireName() + ": " + refusal.getMessage();
            }
            if (cause instanceof DatabaseException refused && DatabaseFailure.of(refused) == DatabaseFailure.NONE) {
                return "internal: the database refused the message (" + refused.sqlState() + ")";
            }
        }
        DatabaseFailure unknown = DatabaseFailure.of(failure);
        return unknown.code().wireName() + ": " + unknown.message();
    }

    /** Converts the time left until a timer is due to a moment of {@link System#nanoTime()}, at most a day from now or ago. */
    static long nanosAfter(long micros) {
        long day = TimeUnit.DAYS.toMicros(1);
        return System.nanoTime() + TimeUnit.MICROSECONDS.toNanos(Math.max(-day, Math.min(micros, day)));
    }

    /** Fires a timer on time that is due after this delay, once the current transaction has committed. */
    public void notifyAfterCommit(Duration delay) {
        long due = nanosAfter(TimeUnit.MICROSECONDS.convert(delay));
        afterCommit.run(() -> {
            long left = due - System.nanoTime();
            if (left < -MARGIN.toNanos()) {
                searchesAll = true;
                campaigns.lookBack(Duration.ofNanos(-left));
            }
            if (left < NEXT_READ_NANOS) {
                runWithin(Duration.ofNanos(left));
            }
        });
    }

    /** Does nothing before the first run, which finds what is due. */
    private void runWithin(Duration time) {
        Run run = latest;
        if (run != null) {
            run.repeatWithin(time);
        }
    }
}
