package dev.lockstep.progress;

import dev.lockstep.progress.app.Outcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Runs the jobs of one group, and records which deliveries Lockstep still owes it. */
final class Ledger {
    /** A job that waits for another takes this long, so that a few of them keep all consumers busy. */
    private static final Duration LOOK_UP = Duration.ofMillis(40);
    /** Allows for jobs that consumers have prefetched, or take while the failure is on its way. */
    private static final int SPARE_DELIVERIES = 100;
    /** How often a job that keeps coming back may go before a fresh one. */
    private static final int RETURNS = 10;

    private static final class Entry {
        final Job job;
        int deliveries;
        boolean isOwed = true;
        boolean isRetry;
        long dueAt;
        int overtaken;

        Entry(Job job) {
            this.job = job;
            this.dueAt = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(job.delayMillis);
        }

        /** Whether it waits for its first delivery, or for a retry. */
        boolean isWaiting() {
            return deliveries == 0 || isRetry;
        }
    }

    /** A rule that seems broken, although the machine may only be slow. Suspicions about the same wait are equal. */
    record Suspicion(String rule, long since) {
    }

    private final boolean settlesAtDelivery;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    /** When a job last started, or when the last delay ends. */
    private long idleSince = System.nanoTime();
    private int mostOwed;

    Ledger(boolean settlesAtDelivery) {
        this.settlesAtDelivery = settlesAtDelivery;
    }

    synchronized void expect(Job job) {
        entries.put(job.id, new Entry(job));
        if (!job.isExcused) {
            idleSince = Math.max(idleSince, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(job.delayMillis));
        }
    }

    /** The group is about to be rewound. */
    synchronized void expectAgain() {
        entries.values().stream().filter(entry -> entry.job.firstOutcome != Outcome.DEAD_LETTER).forEach(entry -> entry.isOwed = true);
    }

    /** The test has made its calls, and begins to wait. */
    synchronized void beginWait() {
        idleSince = Math.max(idleSince, System.nanoTime());
        mostOwed = (int) entries.values().stream().filter(entry -> entry.isOwed).count();
        entries.values().forEach(entry -> entry.overtaken = 0);
    }

    synchronized long idleSince() {
        return idleSince;
    }

    Outcome run(String id) {
        Job job;
        Outcome outcome;
        synchronized (this) {
            if (!entries.containsKey(id)) {
                // an earlier seed has left this job in the beans' queue
                return Outcome.COMPLETE;
            }
            job = entries.get(id).job;
            outcome = start(entries.get(id));
        }
        if (job.awaited.isPresent()) {
            LockSupport.parkNanos(LOOK_UP.toNanos());
        }
        return outcome;
    }

    private Outcome start(Entry entry) {
        long now = System.nanoTime();
        waiting().filter(other -> other.dueAt < now && other.job.priority == entry.job.priority).forEach(other -> other.overtaken++);
        entry.overtaken = 0;
        Outcome outcome = outcomeOf(entry);
        entry.deliveries++;
        entry.isOwed = !outcome.isFinal();
        entry.isRetry = outcome == Outcome.FAIL || outcome == Outcome.SNOOZE;
        entry.dueAt = now + (outcome == Outcome.CRASH ? HttpConsumer.LEASE : entry.isOwed ? Outcome.DELAY : Duration.ZERO).toNanos();
        idleSince = Math.max(idleSince, entry.dueAt);
        return outcome;
    }

    private Outcome outcomeOf(Entry entry) {
        if (settlesAtDelivery) {
            return Outcome.COMPLETE;
        }
        if (entry.job.awaited.filter(other -> entries.get(other.id).isWaiting()).isPresent()) {
            return Outcome.RETURN;
        }
        return entry.deliveries == 0 ? entry.job.firstOutcome : Outcome.COMPLETE;
    }

    synchronized boolean hasStarted(Job job) {
        return entries.get(job.id).deliveries > 0;
    }

    synchronized List<Job> owed() {
        return entries.values().stream().filter(entry -> entry.isOwed && !entry.job.isExcused).map(entry -> entry.job).toList();
    }

    /** The jobs that have started last, which may still be running, and then those that wait. */
    synchronized List<Job> underWay(int most) {
        Stream<Job> latest = entries.values().stream().filter(entry -> entry.deliveries > 0)
            .sorted(Comparator.comparingLong(entry -> -entry.dueAt)).limit(most / 2).map(entry -> entry.job);
        return Stream.concat(latest, owed().stream()).limit(most).toList();
    }

    private Stream<Entry> waiting() {
        return entries.values().stream().filter(entry -> entry.isWaiting() && !entry.job.isExcused);
    }

    private int mostOvertaking(Entry entry) {
        return (entry.isRetry ? 4 : RETURNS) * mostOwed + SPARE_DELIVERIES;
    }

    /** The waits that have lasted longer than the patience. */
    synchronized List<Suspicion> suspicions(long limitsIdleSince, Duration patience) {
        Stream<Suspicion> stranded = waiting().filter(entry -> entry.overtaken > mostOvertaking(entry))
            .map(entry -> new Suspicion("over %d deliveries have passed the %s %s".formatted(mostOvertaking(entry),
                entry.isRetry ? "due retry of" : "fresh job", entry.job), entry.dueAt));
        Stream<Suspicion> stall = owed().stream().limit(1).map(any -> new Suspicion("jobs are due, and none starts", limitsIdleSince));
        return Stream.concat(stranded, stall).filter(one -> System.nanoTime() - one.since() > patience.toNanos()).toList();
    }
}
