package dev.lockstep.jms.session;

import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Receipt;
import dev.lockstep.jms.broker.TaskGroup;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.queues.Queues;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/** Sends the acks of a session that acknowledges by itself, in the background. Those that wait for a running call share the next. */
@NullMarked
final class AutoAcks {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MAX_UNCONFIRMED_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private record Due(Receipt receipt, long since) {
    }

    private final ConnectionState connection;
    private final TaskGroup tasks;
    /** Held by a background task during its call. */
    private final Object sending = new Object();
    /** Oldest first, beginning with those of the running call. */
    private final List<Due> unconfirmed = new ArrayList<>();
    private boolean hasWaitingTask;

    AutoAcks(ConnectionState connection, TaskGroup tasks) {
        this.connection = connection;
        this.tasks = tasks;
    }

    synchronized void add(List<Receipt> receipts) {
        receipts.forEach(Receipt::beginBackgroundAck);
        receipts.forEach(receipt -> unconfirmed.add(new Due(receipt, System.nanoTime())));
        if (!hasWaitingTask) {
            tasks.startNonDaemon(this::send);
            hasWaitingTask = true;
        }
    }

    /** Whether a crash would repeat so little that the session may handle another message. */
    synchronized boolean keepUp() {
        return unconfirmed.isEmpty()
            || (unconfirmed.size() < PrefetchPolicy.MAX_MESSAGES
                && System.nanoTime() - unconfirmed.getFirst().since() < MAX_UNCONFIRMED_NANOS);
    }

    private void send() {
        synchronized (sending) {
            List<Receipt> receipts = begin();
            try {
                acknowledge(receipts);
            } finally {
                end(receipts.size());
                receipts.forEach(receipt -> receipt.ended().accept(false));
            }
        }
    }

    private synchronized List<Receipt> begin() {
        hasWaitingTask = false;
        return unconfirmed.stream().map(Due::receipt).toList();
    }

    private synchronized void end(int sent) {
        unconfirmed.subList(0, sent).clear();
    }

    /** One message that was aborted or has lost its lease rejects the whole step. */
    private void acknowledge(List<Receipt> all) {
        List<Receipt> receipts = all.stream().filter(receipt -> !receipt.followsFailedAck()).toList();
        if (receipts.isEmpty()) {
            return;
        }
        Step step = new Step();
        receipts.forEach(receipt -> step.ack(receipt.ack()));
        try {
            connection.provider.run(queues -> insist(queues, step));
        } catch (JMSException e) {
            if (receipts.size() > 1 && "rejected_ack".equals(e.getErrorCode())) {
                acknowledge(receipts.subList(0, receipts.size() / 2));
                acknowledge(receipts.subList(receipts.size() / 2, receipts.size()));
            } else {
                receipts.forEach(Receipt::noteFailedAck);
                String reason = "a message may be delivered again, because its ack has failed: " + e.getMessage();
                connection.reportRecoverable(Failures.because(new JMSException(reason, e.getErrorCode()), e));
            }
        }
    }

    /** Retries until the leases expire, because the application cannot retry these acks. */
    private static void insist(Queues queues, Step acks) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Provider.LEASE_SECONDS);
        while (true) {
            try {
                queues.commit(acks);
                return;
            } catch (StepFailedException e) {
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
