package dev.lockstep.hold;

import dev.lockstep.cursor.LeaseRepository;
import dev.lockstep.hold.HeartbeatRepository.Orphan;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.health.ServerSuspension;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.platform.wake.NotificationListener;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the leases of silent holders expire early. The rest is as after any expiry, also for attempts and {@code maxDeliveries}.
 *
 * <p>Only the node that last heard an application judges it, because it may know no other. Any node judges another node, unless it still
 * gets its notifications, which need no free connection. A holder is kept while it has leases, so a locked one ends when its lock has gone.
 */
@NullMarked
@ApplicationScoped
public class SilenceJob implements PeriodicJob {
    private static final System.Logger LOG = System.getLogger(SilenceJob.class.getName());

    @Inject
    private HeartbeatRepository heartbeats;
    @Inject
    private LeaseRepository leases;
    @Inject
    private Hearing hearing;
    @Inject
    private NotificationListener nodes;
    @Inject
    private Transactions transactions;
    @Inject
    private AfterCommit afterCommit;

    @Override
    public String name() {
        return "silent-holders";
    }

    @Override
    public Duration pause() {
        return Hearing.BEAT;
    }

    @Override
    public void run(Run run) {
        List<String> silent = transactions.call(() -> heartbeats.silent(nodes.node(), nodes.nodesHeardWithin(Hearing.SILENCE)));
        if (ServerSuspension.isSuspended() || !hearing.noteContact(System.nanoTime()) || silent.isEmpty()) {
            return;
        }
        List<Orphan> orphans = transactions.call(() -> heartbeats.leasesOf(silent));
        Set<String> queues = new TreeSet<>();
        for (Orphan orphan : orphans) {
            if (run.continues() && expire(orphan)) {
                queues.add(orphan.freed().queue());
            }
        }
        if (!queues.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, LogText.of("A consumer has fallen silent, so its leases have ended on " + queues));
        }
        List<String> gone = silent.stream().filter(holder -> orphans.stream().noneMatch(one -> one.holder().equals(holder))).toList();
        transactions.run(() -> heartbeats.forget(gone));
    }

    private boolean expire(Orphan lease) {
        try {
            return transactions.call(() -> {
                boolean hasExpired = lease.isOpen() ? leases.expireOpen(lease.cursor(), lease.token())
                    : leases.expireOrdered(lease.cursor(), lease.token());
                afterCommit.fire(hasExpired ? List.of(lease.freed()) : List.of());
                return hasExpired;
            });
        } catch (RuntimeException e) {
            if (DatabaseFailure.of(e) != DatabaseFailure.LOCKED) {
                throw e;
            }
            return false;
        }
    }
}
