package dev.lockstep.intake;

import dev.lockstep.intake.GateRepository.PublicRights;
import dev.lockstep.platform.configuration.InputLimits;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.job.Polled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Tells the SQL functions the limits of this node, and restores their row if somebody has emptied the table. */
@NullMarked
@ApplicationScoped
public class SqlLimits implements Polled {
    private static final System.Logger LOG = System.getLogger(SqlLimits.class.getName());
    private static final long MAX_PAYLOAD_BYTES = 1024 * 1024;
    /** Restored if this node has never read the public rights. An operator may have revoked them, so it grants none. */
    private static final PublicRights NO_RIGHTS = new PublicRights(false, false);

    @Inject
    private GateRepository repository;
    @Inject
    private Settings settings;
    @Inject
    private Transactions transactions;

    private final FailureLog failures = new FailureLog(LOG, "a missing row could not be restored");
    private volatile Optional<PublicRights> lastSeen = Optional.empty();

    void publish() {
        transactions.run(() -> repository.setLimits(payloadBytes(), InputLimits.current()));
    }

    private long payloadBytes() {
        return Math.min(MAX_PAYLOAD_BYTES, Math.min(settings.number(Setting.MAX_BODY_BYTES), settings.number(Setting.ENTRY_MAX_BYTES)));
    }

    @Override
    public Runnable read(Pipeline pipeline) {
        Rows<PublicRights> stored = repository.readPublicRights(pipeline);
        return () -> stored.first().ifPresentOrElse(rights -> lastSeen = Optional.of(rights), this::tryToRestore);
    }

    private void tryToRestore() {
        try {
            if (transactions.call(() -> repository.restoreLimits(payloadBytes(), InputLimits.current(), lastSeen.orElse(NO_RIGHTS)))) {
                LOG.log(System.Logger.Level.WARNING, "The row of the table intake_limit was missing, and is restored"
                    + (lastSeen.isPresent() ? "" : ". Other database roles can push and ack in SQL again when the schema's owner has"
                    + " given them their rights with grant_queue (docs/own-transaction.md)"));
            }
        } catch (RuntimeException e) {
            failures.add("intake_limit", e);
        }
    }
}
