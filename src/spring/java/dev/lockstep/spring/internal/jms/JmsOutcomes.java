package dev.lockstep.spring.internal.jms;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.internal.ResultAcks;
import dev.lockstep.client.internal.SqlAcks;
import dev.lockstep.client.internal.SqlStates;
import dev.lockstep.jms.message.JmsDelivery;
import dev.lockstep.spring.internal.listener.ListenerObserver;
import dev.lockstep.step.Ack;
import dev.lockstep.step.AckError;
import dev.lockstep.worker.spi.RetryTable;
import dev.lockstep.worker.spi.RetryTable.Outcome;
import dev.lockstep.worker.spi.RetryTable.Verdict;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jms.listener.adapter.ListenerExecutionFailedException;

/** Applies the {@link RetryTable} to the failed calls of one JMS listener. */
@NullMarked
final class JmsOutcomes {
    /** Entries of messages that other consumers settle are never removed. */
    private static final int MAX_MESSAGES = 10_000;
    private static final String QUEUE_FULL = "LK003";

    private final ListenerObserver observer;
    private final SqlAcks acks;
    private final BooleanSupplier isRunning;
    private final Map<UUID, Integer> disruptions = new ConcurrentHashMap<>();

    JmsOutcomes(ListenerObserver observer, SqlAcks acks, BooleanSupplier isRunning) {
        this.observer = observer;
        this.acks = acks;
        this.isRunning = isRunning;
    }

    ListenerObserver observer() {
        return observer;
    }

    /** Before a call whose transaction may roll back without an exception that the listener could see. */
    void expectRollback(JmsDelivery delivery) {
        String reason = "the transaction that received the message was rolled back";
        report(delivery, delivery.received().ack().failed(reason), null);
    }

    /** What the listener has thrown, without the wrapper that Spring has put around it. */
    static Throwable ofListener(Throwable thrown) {
        return thrown instanceof ListenerExecutionFailedException ? Objects.requireNonNullElse(thrown.getCause(), thrown) : thrown;
    }

    /** The ack of a failure that counts. */
    static Ack failedAck(JmsDelivery delivery, Throwable failure) {
        return delivery.ack().failed(errorOf(failure));
    }

    private static String errorOf(Throwable failure) {
        return Objects.requireNonNull(AckError.write(AckError.describe(failure), failure));
    }

    /** For a listener that does not join. Its container decides whether the message goes back, and then each failure counts. */
    void failedWithoutJoining(JmsDelivery delivery, Throwable thrown) {
        Throwable failure = ofListener(thrown);
        report(delivery, failedAck(delivery, failure), failure);
    }

    /**
     * Tells the delivery what follows its rollback.
     *
     * @param own what the application has thrown: the failure, or a cause that the listener has caught
     */
    Verdict failed(JmsDelivery delivery, Throwable failure, Throwable own, boolean isDisrupted) {
        Outcome outcome = RetryTable.outcomeOf(failure, one -> switch (one) {
            case STOPPED -> !isRunning.getAsBoolean();
            case NO_ROOM -> SqlStates.hasState(failure, QUEUE_FULL);
            case DISRUPTED -> isDisrupted;
            case NO_RIGHT -> acks.lacksRight(failure);
            default -> false;
        });
        Verdict verdict = RetryTable.verdictOn(outcome, countDisruptions(delivery.received().message().id(), outcome));
        Ack ack = delivery.received().ack();
        String error = errorOf(failure);
        switch (verdict) {
            case RETRY -> report(delivery, ack.failed(error), own);
            case DEAD_LETTER -> report(delivery, ack.deadLetter(error), own);
            case PAUSE -> report(delivery, ack.retry().delay(ResultAcks.PAUSE), own);
            default -> delivery.excuse();
        }
        return verdict;
    }

    private int countDisruptions(UUID message, Outcome outcome) {
        if (disruptions.size() >= MAX_MESSAGES) {
            disruptions.clear();
        }
        int inARow = outcome == Outcome.DISRUPTED ? disruptions.merge(message, 1, Integer::sum) : 0;
        if (inARow == 0 || inARow >= RetryTable.MAX_DISRUPTIONS) {
            disruptions.remove(message);
        }
        return inARow;
    }

    private void report(JmsDelivery delivery, Ack ack, @Nullable Throwable cause) {
        ReceivedMessage received = delivery.received();
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        delivery.reportAs(ack, () -> {
            ClassLoader before = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(application);
            try {
                observer.onDeadLetter(received, Objects.toString(AckError.read(ack.error()).error(), ""), cause);
            } finally {
                Thread.currentThread().setContextClassLoader(before);
            }
        });
    }
}
