package dev.lockstep.jobs;

import dev.lockstep.jobs.JobRepository.InIntake;
import dev.lockstep.jobs.JobRepository.IntakeMark;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.database.CallersConnection;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.JobStatus;
import io.micrometer.core.instrument.Counter;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs the calls for jobs, over HTTP and in the server. It waits between transactions, so most calls cannot run inside one. */
@NullMarked
@ApplicationScoped
public class JobCalls {
    private static final String NOT_APPENDED = "earlier pushes in SQL have not reached the queue yet";
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long FIRST_PAUSE_MILLIS = 5;
    private static final long LONGEST_PAUSE_MILLIS = 50;
    /**
     * A call keeps its thread while it waits, so half of the default request threads stay free for other calls. A lower setting does not
     * lower this limit: it would refuse calls that earlier releases accept, and Java callers may bring their own threads.
     */
    private static final Semaphore WAITING = new Semaphore(Setting.DEFAULT_HTTP_THREADS / 2);

    @Inject
    private JobService service;
    @Inject
    private JobReader reader;
    @Inject
    private CallersConnection callersConnection;
    @Inject
    private JobRepository jobs;
    @Inject
    private Transactions transactions;
    @Inject
    private IdempotentCalls idempotent;
    @Inject
    private Metrics metrics;
    private Counter cancelled;

    /** The response to a cancellation, which is kept for its {@code Idempotency-Key}. */
    public record Cancelled(String outcome) {

        static Cancelled of(Cancellation outcome) {
            return new Cancelled(outcome.name().toLowerCase(Locale.ROOT));
        }

        Cancellation toCancellation() {
            return Cancellation.valueOf(outcome.toUpperCase(Locale.ROOT));
        }
    }

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean, so that the metric exists before the first call
    }

    @PostConstruct
    void register() {
        cancelled = metrics.counter("lockstep.messages.cancelled", "Jobs that were cancelled");
    }

    JobView status(JobName name) {
        awaitEarlierPushes(name);
        return transactions.prepare(() -> reader.status(name));
    }

    /**
     * Reads on the connection of the thread's transaction. It searches the intake instead of waiting for it, because the node may have no
     * connection left to append with, and because a snapshot would never see the append.
     */
    JobView statusInCallersTransaction(JobName name) {
        return await(() -> callersConnection.read(() -> {
            Optional<InIntake> pushed = jobs.findInIntake(name);
            requireNoneBuffered(jobs.hasBuffered(name));
            JobView stored = reader.status(name);
            if (pushed.isEmpty() || stored.state() == JobStatus.State.ABSENT) {
                return Optional.of(pushed.map(InIntake::view).orElse(stored));
            }
            // only the append tells whether the push is a duplicate or a newer job
            if (!pushed.get().mayLeave()) {
                throw new Refusal(ErrorCode.RETRY, NOT_APPENDED);
            }
            return Optional.empty();
        }), NOT_APPENDED);
    }

    Cancelled cancel(JobName name, Removal removal, @Nullable IdempotencyKey key) {
        idempotent.check(key, () -> awaitEarlierPushes(name));
        Cancelled response = await(() -> tryToCancel(name, removal, key), "consumers are taking or settling messages of the partition");
        if (response.toCancellation() == Cancellation.CANCELLED) {
            cancelled.increment();
        }
        return response;
    }

    private Optional<Cancelled> tryToCancel(JobName name, Removal removal, @Nullable IdempotencyKey key) {
        try {
            return Optional.of(idempotent.commit(key, () -> Cancelled.of(service.cancel(name, removal))));
        } catch (JobHeldException e) {
            if (removal instanceof Removal.Abort abort && !abort.isOverdue()) {
                return Optional.empty();
            }
            if (e.holder == JobHeldException.Holder.PRODUCER) {
                throw new Refusal(ErrorCode.RETRY, "an open transaction has pushed to the partition");
            }
            return Optional.of(idempotent.commit(key, () -> Cancelled.of(Cancellation.RUNNING)));
        } catch (RuntimeException e) {
            if (DatabaseFailure.of(e) != DatabaseFailure.CONTENTION) {
                throw e;
            }
            return Optional.empty();
        }
    }

    void countCancelled(long number) {
        cancelled.increment((double) number);
    }

    /** Neither the intake nor the buffer has an index of names. Pushes move from the first to the second. */
    private void awaitEarlierPushes(JobName name) {
        awaitIntake(name.tenant(), name.queue());
        requireNoneBuffered(transactions.prepare(() -> jobs.hasBuffered(name)));
    }

    private static void requireNoneBuffered(boolean hasBuffered) {
        if (hasBuffered) {
            throw new Refusal(ErrorCode.RETRY, "push maintenance has buffered messages for the partition");
        }
    }

    /** Waits until the queue's earlier pushes in SQL have left the intake. */
    void awaitIntake(UUID tenant, String queue) {
        Optional<IntakeMark> mark = transactions.prepare(() -> jobs.markIntake(tenant, queue));
        if (mark.isPresent()) {
            await(() -> mark.filter(last -> transactions.prepare(() -> jobs.hasPassed(last))), NOT_APPENDED);
        }
    }

    /** Repeats an attempt until it has a result, or refuses the call with the reason. */
    private static <T> T await(Supplier<Optional<T>> attempt, String reason) {
        return await(attempt, System.nanoTime() + PATIENCE_NANOS).orElseThrow(() -> new Refusal(ErrorCode.RETRY, reason));
    }

    /** Repeats an attempt until it has a result, or until a deadline by {@link System#nanoTime}. */
    static <T> Optional<T> await(Supplier<Optional<T>> attempt, long deadline) {
        Optional<T> result = attempt.get();
        if (result.isEmpty() && WAITING.tryAcquire()) {
            try {
                for (long pause = FIRST_PAUSE_MILLIS; result.isEmpty() && System.nanoTime() - deadline < 0; pause *= 2) {
                    pause = Math.min(pause, LONGEST_PAUSE_MILLIS);
                    Thread.sleep(pause);
                    result = attempt.get();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                WAITING.release();
            }
        }
        return result;
    }
}
