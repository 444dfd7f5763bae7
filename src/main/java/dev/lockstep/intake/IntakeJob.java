package dev.lockstep.intake;

import dev.lockstep.append.DueMessages;
import dev.lockstep.append.DueMessages.Scope;
import dev.lockstep.append.Origin;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import dev.lockstep.platform.json.BackgroundMemory;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.ready.ReadinessIndexes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Looks for new rows of the intake, and moves them. It polls, because a notification in each commit would make the commits of all
 * applications wait for each other. An application may {@linkplain #hint hint} at a push after its commit.
 */
@NullMarked
@ApplicationScoped
public class IntakeJob implements PeriodicJob, DueMessages.Source<IntakeRow> {
    private static final Duration BUSY_PAUSE = Duration.ofMillis(15);
    private static final Duration IDLE_PAUSE = Duration.ofMillis(80);
    private static final Duration UNUSED_PAUSE = Duration.ofSeconds(1);
    private static final long IDLE_AFTER = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long UNUSED_AFTER = TimeUnit.HOURS.toNanos(1);
    /** So often it forgets its progress, and so finds rows that somebody has copied in. */
    private static final long READS_ALL_AFTER = TimeUnit.MINUTES.toNanos(1);
    /** A push becomes a dead letter if it fails once more. */
    private static final int MAX_FAILURES = 2;

    @Inject
    private IntakeService service;
    @Inject
    private IntakeRepository repository;
    @Inject
    private IntakeScanRepository scans;
    @Inject
    private Transactions transactions;
    @Inject
    private ReadinessIndexes consumers;

    private final HintedRuns hinted = new HintedRuns(BUSY_PAUSE, System.nanoTime());
    /** For the rows of a round, until the next round or the end of the run. */
    private final BackgroundMemory memory = BackgroundMemory.ofJob();
    private Progress progress = new Progress();
    private long progressSince = System.nanoTime();
    private volatile long usedAt = System.nanoTime() - UNUSED_AFTER;
    /** The last one of this run. */
    private @Nullable Round round;
    private boolean hasTurn;
    private Gathering gathering = Gathering.NONE;

    @Override
    public String name() {
        return "intake";
    }

    @Override
    public Duration pause() {
        return !isUsed() ? UNUSED_PAUSE : System.nanoTime() - usedAt > IDLE_AFTER ? IDLE_PAUSE : BUSY_PAUSE;
    }

    /** Whether the functions have been called lately. */
    boolean isUsed() {
        return System.nanoTime() - usedAt < UNUSED_AFTER;
    }

    @Override
    public void beforeFirstRequest() {
        if (transactions.call(repository::wasUsed)) {
            usedAt = System.nanoTime();
        }
    }

    /** Polls now, in the job's own thread. */
    void hint() {
        hinted.hint(System.nanoTime());
    }

    @Override
    public void run(Run run) {
        hinted.began(run);
        if (gathering.continues(System.nanoTime(), queue -> consumers.hasWaiting(Caller.DEFAULT_TENANT, queue))) {
            return;
        }
        if (System.nanoTime() - progressSince > READS_ALL_AFTER) {
            progress.forgetSnapshot();
            progressSince = System.nanoTime();
        }
        round = null;
        hasTurn = true;
        try {
            DueMessages.appendAll(this, run);
        } catch (RuntimeException e) {
            progress = new Progress();
            throw e;
        } finally {
            memory.release();
        }
    }

    /** False once another node was in the way. What follows must not overtake the rows that it had. */
    @Override
    public boolean isOn() {
        return hasTurn;
    }

    /** Looks again only if the last round has left rows, so that new ones gather in the pause. */
    @Override
    public List<List<IntakeRow>> due() {
        if (!hasTurn) {
            return List.of();
        }
        if (round != null) {
            progress.passed(round);
            if (round.next().isEmpty()) {
                return List.of();
            }
        }
        round = null;
        memory.release();
        List<IntakeRow> rows = memory.repeating(() -> transactions.call(this::readNext));
        gathering = Gathering.after(rows, System.nanoTime());
        if (rows.stream().anyMatch(row -> row.origin() == Origin.SQL)) {
            usedAt = System.nanoTime();
        }
        return IntakeBatches.of(rows, Objects.requireNonNull(round).next().keySet(), progress::failures);
    }

    /** A transaction that is repeated keeps the round of the first one. */
    private List<IntakeRow> readNext() {
        if (round == null) {
            progress.reopen(System.nanoTime());
            IntakeScan scan = scans.scan(progress.seen(), progress.bounds(), progress.waiting());
            progress.take(scan);
            round = Round.of(scan.queues());
        }
        return repository.read(round.rows(), memory);
    }

    @Override
    public boolean append(List<IntakeRow> batch) {
        List<IntakeRow> rows = batch.stream().filter(row -> !progress.isWaiting(row.destination())).toList();
        if (hasTurn && !rows.isEmpty()) {
            hasTurn = transactions.retry(() -> service.move(rows, patience(rows.getFirst())));
            if (hasTurn) {
                progress.moved(rows.getFirst().destination());
            }
        }
        return hasTurn;
    }

    private Duration patience(IntakeRow row) {
        return Duration.ofMillis(Progress.waitMillis(progress.failures(row.destination())));
    }

    @Override
    public List<List<IntakeRow>> split(List<IntakeRow> batch, Scope scope) {
        return IntakeBatches.halves(batch, scope == Scope.MESSAGE);
    }

    @Override
    public void setAside(List<IntakeRow> batch, RuntimeException failure, Run run) {
        IntakeRow first = batch.getFirst();
        if (Scope.of(failure) == Scope.MESSAGE) {
            run.failed("a push in the intake for the queue " + first.queue() + " could not be appended", failure);
            boolean isHopeless = failure instanceof Refusal || progress.failures(first.destination()) >= MAX_FAILURES;
            if (isHopeless && first.pushed() != null && giveUp(first, failure, run)) {
                return;
            }
        }
        progress.setAside(first, System.nanoTime());
    }

    private boolean giveUp(IntakeRow row, RuntimeException failure, Run run) {
        String error = "The message could not be appended: "
            + (failure instanceof Refusal ? failure.getMessage() : "the server's log says why");
        try {
            hasTurn = transactions.retry(() -> service.giveUp(row, error, patience(row)));
            return true;
        } catch (RuntimeException e) {
            run.failed("a push in SQL could not become a dead letter", e);
            return false;
        }
    }
}
