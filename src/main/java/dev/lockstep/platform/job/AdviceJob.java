package dev.lockstep.platform.job;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.LogText;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs the queries behind warnings, in order and in its own thread, so that they can neither delay nor fail a call or a start. */
@NullMarked
@ApplicationScoped
public class AdviceJob implements PeriodicJob {
    private static final System.Logger LOG = System.getLogger(AdviceJob.class.getName());
    private static final int MAX_PENDING = 1000;

    @Inject
    private Transactions transactions;

    private final Queue<Supplier<Optional<String>>> pending = new LinkedBlockingQueue<>(MAX_PENDING);
    private volatile @Nullable Run latest;

    @Override
    public String name() {
        return "advice";
    }

    @Override
    public Duration pause() {
        return Duration.ofMinutes(1);
    }

    /** Queues a check, which runs once in a transaction, and logs its warning. Drops the check if too many are waiting. */
    public void check(Supplier<Optional<String>> check) {
        boolean isAccepted = pending.offer(check);
        Run run = latest;
        if (isAccepted && run != null) {
            run.repeat();
        }
    }

    @Override
    public void run(Run run) {
        latest = run;
        while (!pending.isEmpty() && run.continues()) {
            try {
                transactions.call(pending.remove()).ifPresent(warning -> LOG.log(System.Logger.Level.WARNING, LogText.of(warning)));
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "A check for a warning has failed", e);
            }
        }
    }
}
