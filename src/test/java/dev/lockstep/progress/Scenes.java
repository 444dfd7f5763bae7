package dev.lockstep.progress;

import dev.lockstep.progress.app.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** What happens to the queue of one seed. Each scene ends when all of its jobs have started for the last time. */
final class Scenes {
    private static final long HOUR_MILLIS = 3_600_000;

    private final ProgressNodes nodes;
    private final SplittableRandom dice;
    private final DrawnQueue queue;
    private final Watch watch;
    private final List<String> history = new ArrayList<>();

    Scenes(ProgressNodes nodes, long seed) {
        this.nodes = nodes;
        this.dice = new SplittableRandom(seed);
        this.queue = new DrawnQueue(nodes, seed, dice);
        this.watch = new Watch(nodes, queue);
    }

    String queueName() {
        return queue.name;
    }

    void play() {
        try (Consumers consumers = new Consumers(nodes)) {
            queue.create();
            queue.groups.forEach(consumers::start);
            List<Runnable> scenes = new ArrayList<>(List.of(this::burst, this::invoices,
                queue.<Runnable>oneOf(this::disturbedBurst, this::disturbedBurst, this::throttledCustomer)));
            while (!scenes.isEmpty()) {
                scenes.remove(dice.nextInt(scenes.size())).run();
                watch.awaitAll();
                newJob();
            }
            invoicesBeforeTheirPayment();
            watch.awaitAll();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("%s%nqueue: %s%nhistory: %s".formatted(e.getMessage(), queue, history), e);
        }
    }

    private void newJob() {
        history.add("a new job");
        queue.push(List.of(dice.nextInt(4) == 0 ? queue.jobIn(Job.DEFAULT, "c0") : queue.job("c0", "new-" + history.size())));
        watch.awaitAll();
    }

    private List<Job> burst() {
        List<Job> jobs = new ArrayList<>();
        int customers = queue.oneOf(1, 1, 2, 5);
        for (int i = 1; i < queue.partitions; i++) {
            jobs.add(queue.job("c" + i % customers, i));
        }
        for (int i = queue.oneOf(1, 5, 20); i > 0; i--) {
            String partition = jobs.isEmpty() || dice.nextBoolean() ? Job.DEFAULT : any(jobs).partition;
            jobs.add(queue.jobIn(partition, "c" + dice.nextInt(customers)));
        }
        if (dice.nextBoolean()) {
            jobs.forEach(job -> job.priority = queue.oneOf(1, 4, 4, 7));
        }
        for (int i = queue.oneOf(0, 4, 12); i > 0; i--) {
            vary(any(jobs));
        }
        history.add("a burst of " + jobs.size());
        queue.push(jobs);
        return jobs;
    }

    private void vary(Job job) {
        switch (dice.nextInt(8)) {
            case 0 -> job.delayMillis = queue.oneOf(100L, 1000L, HOUR_MILLIS);
            case 1 -> job.ttlMillis = queue.oneOf(1, 500);
            case 2 -> job.matchesFilter = false;
            default -> job.firstOutcome = queue.oneOf(Outcome.values());
        }
        job.isExcused = job.ttlMillis > 0 || job.delayMillis == HOUR_MILLIS;
    }

    private enum Disturbance { PAUSE, CANCELLATIONS, PURGE, SEEK_TO_END, REWIND, ABORTS }

    private void disturbedBurst() {
        List<Job> jobs = burst();
        watch.letTimePass();
        Disturbance disturbance = queue.oneOf(Disturbance.values());
        history.add(disturbance.name());
        switch (disturbance) {
            case PAUSE -> queue.pauseDuring(watch::letTimePass);
            case CANCELLATIONS -> jobs.subList(Math.max(0, jobs.size() - 25), jobs.size()).forEach(job -> queue.cancel(job, false));
            case ABORTS -> any(queue.groups).ledger().underWay(10).forEach(job -> queue.cancel(job, true));
            case PURGE -> queue.purge();
            case SEEK_TO_END -> queue.seekToEnd();
            case REWIND -> queue.rewind(any(queue.groups));
        }
        queue.push(List.of(queue.jobIn(any(jobs).partition, "late")));
    }

    /** A payment fails once, and its invoices keep coming back until it has succeeded. */
    private void invoices() {
        List<Job> jobs = paymentAndInvoices(1, 10, 20);
        Job payment = jobs.get(0);
        payment.firstOutcome = Outcome.FAIL;
        queue.push(List.of(payment));
        watch.awaitStart(payment);
        queue.push(jobs.subList(1, jobs.size()));
    }

    /** Invoices keep coming back until their payment has run, which is a fresh job behind them. */
    private void invoicesBeforeTheirPayment() {
        List<Job> jobs = new ArrayList<>(paymentAndInvoices(3, 3, 6));
        Collections.reverse(jobs);
        history.add("the payment comes last");
        queue.push(jobs);
    }

    /** All have one priority, because a higher one may keep a lower one waiting for ever. */
    private List<Job> paymentAndInvoices(Integer... invoiceCounts) {
        String scene = "payment-" + history.size();
        boolean isShared = !queue.isOrdered && dice.nextInt(5) > 0;
        int priority = queue.oneOf(4, 4, 4, 1, 7);
        List<Job> jobs = IntStream.rangeClosed(0, queue.oneOf(invoiceCounts))
            .mapToObj(i -> isShared ? queue.jobIn(Job.DEFAULT, "c0") : queue.job("c0", scene + "-" + i)).toList();
        jobs.forEach(job -> job.priority = priority);
        Job payment = jobs.get(0);
        List<Job> invoices = jobs.subList(1, jobs.size());
        history.add("a payment with " + invoices.size() + " invoices");
        invoices.forEach(invoice -> invoice.awaited = Optional.of(payment));
        return jobs;
    }

    private enum Removal { PURGE, CANCELLATION, EXPIRY }

    /** One customer stays at the limit. A job of theirs is removed, and another customer's job follows it in its partition. */
    private void throttledCustomer() {
        Removal removal = queue.oneOf(Removal.values());
        history.add("a throttled customer, and a " + removal);
        // the new rate limit must not count jobs that an earlier scene has left
        queue.purge();
        queue.configure(Map.of("limitKey", "/customer", "rateLimit", 1, "rateInterval", 3600, "sharedLimits", false));
        queue.push(List.of(queue.job("greedy", "first")));
        watch.awaitAll();
        List<Job> throttled = throttledJobs(queue.partitions);
        Job last = throttled.get(throttled.size() - 1);
        last.ttlMillis = removal == Removal.EXPIRY ? 1500 : 0;
        queue.push(throttled);
        queue.push(List.of(queue.job("modest", "first")));
        watch.awaitAll();
        if (removal == Removal.CANCELLATION) {
            queue.cancel(last, false);
        } else if (removal == Removal.PURGE) {
            queue.purge();
            queue.push(throttledJobs(queue.partitions - 1));
        }
        queue.push(List.of(queue.jobIn(last.partition, "patient")));
        watch.awaitAll();
        history.add("the former limits");
        queue.configure(queue.limits);
    }

    private List<Job> throttledJobs(int lastPartition) {
        List<Job> jobs = IntStream.rangeClosed(0, lastPartition).mapToObj(i -> queue.job("greedy", 1000 + i)).toList();
        jobs.forEach(job -> job.isExcused = true);
        return jobs;
    }

    private <T> T any(List<T> all) {
        return all.get(dice.nextInt(all.size()));
    }
}
