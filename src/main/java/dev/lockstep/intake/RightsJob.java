package dev.lockstep.intake;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A right knows its database role by the id, but a dump has only the name. So this follows roles that are renamed or dropped. */
@NullMarked
@ApplicationScoped
public class RightsJob implements PeriodicJob {
    private static final System.Logger LOG = System.getLogger(RightsJob.class.getName());

    @Inject
    private GateRepository repository;
    @Inject
    private Transactions transactions;

    @Override
    public String name() {
        return "role-rights";
    }

    @Override
    public Duration pause() {
        return Duration.ofMinutes(1);
    }

    @Override
    public void run(Run run) {
        List<String> gone = transactions.call(repository::refreshRights);
        if (!gone.isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "The rights of the database roles " + gone + " are removed, because these were dropped"
                + " or missing at a restore. A new role of that name needs grant_queue again (docs/own-transaction.md)");
        }
    }
}
