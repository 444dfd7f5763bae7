package dev.lockstep.jms.session;

import dev.lockstep.internal.AckWindow;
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

    private final ConnectionState connection;
    private final TaskGroup tasks;
    /** Held by a background task during its call. */
    private final Object sending = new Object();
    /** A message is acknowledged before a receive returns it, so it counts with the running time of the one before it. */
    private final AckWindow window = new AckWindow();
    /** The acks for the next call. */
    private final List<Receipt> waiting = new ArrayList<>();
    private boolean hasWaitingTask;

    AutoAcks(ConnectionState connection, TaskGroup tasks) {
        this.connection = connection;
        this.tasks = tasks;
    }

    synchronized void add(List<Receipt> receipts) {
        receipts.forEach(Receipt::beginBackgroundAck);
        receipts.forEach(receipt -> window.add(receipt.workBefore()));
        waiting.addAll(receipts);
        if (!hasWaitingTask) {
            tasks.startNonDaemon(this::send);
            hasWaitingTask = true;
        }
    }

    /** Whether a crash would repeat so little that the session may handle another message. */
    boolean keepUp() {
        return window.hasRoom();
    }

    private void send() {
        synchronized (sending) {
            List<Receipt> receipts = begin();
            try {
                acknowledge(receipts);
            } finally {
                receipts.forEach(receipt -> window.remove(receipt.workBefore()));
                receipts.forEach(receipt -> receipt.ended().accept(false));
            }
        }
    }

    private synchronized List<Receipt> begin() {
        hasWaitingTask = false;
        List<Receipt> all = List.copyOf(waiting);
        waiting.clear();
        return all;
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
