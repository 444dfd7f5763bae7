package dev.lockstep.bundle;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Forgets the replays of messages that are no longer stored. After a large replay, a round takes several runs. */
@NullMarked
@ApplicationScoped
public class MemberCopyCleanup implements PeriodicJob {
    private static final int PAGE = 1000;
    private static final int PAGES_PER_RUN = 50;
    private static final UUID START = new UUID(0, 0);

    @Inject
    private MemberCopyRepository copies;
    @Inject
    private Transactions transactions;
    private UUID reached = START;

    @Override
    public String name() {
        return "member-copy-cleanup";
    }

    @Override
    public Duration pause() {
        return Duration.ofMinutes(10);
    }

    @Override
    public void run(Run run) {
        for (int page = 0; page < PAGES_PER_RUN && run.continues(); page++) {
            List<UUID> jobs = forgetAfter(reached);
            if (jobs.size() < PAGE) {
                reached = START;
                return;
            }
            reached = jobs.get(PAGE - 1);
        }
    }

    private List<UUID> forgetAfter(UUID job) {
        return transactions.call(() -> copies.forgetAfter(job, PAGE));
    }
}
