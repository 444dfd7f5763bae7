package dev.lockstep.client;

import dev.lockstep.step.Bundle;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepResult;
import dev.lockstep.step.Timer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a {@code LockstepClient}. Depend on this interface so that tests can replace the client. Methods other than
 * {@code apply}, those with a connection and those that consume throw a {@link CallFailedException}.
 *
 * <p>A failed call is retried like {@code apply}, unless its method says otherwise. If the response to a pop is lost, its messages are
 * redelivered when their lease expires.
 */
@NullMarked
public interface RemoteLockstep extends Lockstep {
    /** A running consumer. */
    interface Consuming extends AutoCloseable {
        /** Stops consuming, raises the stop signal, and waits for running handlers to finish. */
        @Override
        void close();

        /** Begins a stop without waiting, so a handler may call it. Another thread must still call {@link #close}. */
        default void requestStop() {
        }

        /**
         * Returns the error that currently prevents consuming, such as a rejected token or a wrong database. The consumer keeps retrying.
         * Exceptions from the handler are not reported here.
         */
        default Optional<Exception> failure() {
            return Optional.empty();
        }

        /** How long the oldest running call of the handler has taken so far; zero if none is running. */
        default Duration ageOfOldestCall() {
            return Duration.ZERO;
        }
    }

    /** Applies a step once for this {@code Idempotency-Key}. */
    StepResult apply(Step step, String key);

    /** Starts to handle the messages of a queue. */
    Consuming consume(Subscription subscription, StepHandler handler);

    /**
     * Like {@code consume}, for a handler that gets up to {@link Subscription#messagesPerTransaction} messages in one call, and returns one
     * step for them.
     *
     * @throws IllegalArgumentException if the subscription asks for acks in the background
     */
    default Consuming consumeLists(Subscription subscription, StepListHandler handler) {
        throw new UnsupportedOperationException("consumeLists");
    }

    /**
     * Starts to handle the messages of a queue, each in a transaction of the application that also acks it.
     *
     * @param database Lockstep's database. Each message that is being handled takes one of its connections
     * @throws IllegalArgumentException if the database has no Lockstep schema, or its user lacks permission to ack
     */
    default Consuming consume(Subscription subscription, DataSource database, TransactionalHandler handler) {
        return consume(subscription, Transactor.of(database), handler);
    }

    /** Starts a consumer whose transactions are managed by a framework, through a {@link Transactor}. */
    default Consuming consume(Subscription subscription, Transactor transactions, TransactionalHandler handler) {
        throw new UnsupportedOperationException("consume");
    }

    /** Like {@code consume}, for a handler that gets all messages of a transaction in one call. */
    default Consuming consumeLists(Subscription subscription, DataSource database, TransactionalListHandler handler) {
        return consumeLists(subscription, Transactor.of(database), handler);
    }

    /** Starts a consumer whose transactions are managed by a framework, through a {@link Transactor}. */
    default Consuming consumeLists(Subscription subscription, Transactor transactions, TransactionalListHandler handler) {
        throw new UnsupportedOperationException("consumeLists");
    }

    /**
     * Pushes a message in the open transaction of a connection to Lockstep's database. The message is sent only if the transaction commits.
     * The server is not called. The queue must exist, and a duplicate is dropped without notice.
     *
     * @throws SQLException if the connection is in autocommit mode, or the database rejects the push. The latter aborts the transaction
     * @throws SqlQueueFullException if the queue or the storage is full
     * @throws IllegalArgumentException if the message has a trace id, which SQL cannot carry
     */
    default void push(Connection connection, Push message) throws SQLException {
        throw new UnsupportedOperationException("push");
    }

    /**
     * Pushes a message in the connection's transaction, with a trace context. Consumers get the W3C {@code traceparent} with the message,
     * unless that is null or malformed.
     */
    default void push(Connection connection, Push message, @Nullable String traceparent) throws SQLException {
        push(connection, message);
    }

    /**
     * Pushes messages in their order, as {@link #push(Connection, Push)} pushes one. A {@code LockstepClient} sends many in each statement.
     * Roll the transaction back if this throws, because it may hold some of the messages.
     *
     * @param traceparent the trace context of all messages; null for the one that a single push would get
     */
    default void pushAll(Connection connection, List<Push> messages, @Nullable String traceparent) throws SQLException {
        for (Push message : messages) {
            if (traceparent == null) {
                push(connection, message);
            } else {
                push(connection, message, traceparent);
            }
        }
    }

    /**
     * Sets or cancels a timer in the open transaction of a connection, as {@link #push(Connection, Push)} pushes.
     *
     * @return false if there was no timer to cancel
     * @throws IllegalArgumentException if the payload is encrypted, or is not text
     */
    default boolean timer(Connection connection, Timer timer) throws SQLException {
        throw new UnsupportedOperationException("timer");
    }

    /** Sets or cancels a timer in the connection's transaction, with a trace context for the timer's message. */
    default boolean timer(Connection connection, Timer timer, @Nullable String traceparent) throws SQLException {
        return timer(connection, timer);
    }

    /** Counts the members of a bundle. */
    default Bundle.Progress progress(Bundle bundle) {
        throw new UnsupportedOperationException("progress");
    }

    /**
     * Leases messages of up to 64 partitions. Ack them in a step before the subscription's lease ends; nothing renews it. The concurrency
     * and the back-off of the subscription are ignored.
     *
     * @param most the maximum number of messages, at least 1
     * @param wait how long to wait for the first message (long polling), 0 to 60 seconds
     */
    List<ReceivedMessage> pop(Subscription subscription, int most, Duration wait);

    /**
     * Extends the lease of a message, and of those popped with it, to at least {@code seconds} from now. Returns false if the lease has
     * ended. While an open transaction has acked a message in SQL, the lease on that message or its ordered partition is not extended, so
     * extend again after a rollback.
     */
    boolean extendLease(ReceivedMessage message, int seconds);

    /** Reads a key. */
    Optional<KeyResult.Entry> key(String namespace, String key);

    /** Reads a page of keys with a prefix. If it is truncated, the next page begins after its last key. */
    KeyResult.Read keys(KeyOperation.GetPrefix page);

    /**
     * Creates a queue or changes the named options, and returns all options. Encryption stays on. The server's warnings are logged. If the
     * queue is deleted, this client's next pop of it sets the options again.
     */
    Json configure(String queue, Map<String, ?> options);

    /** The options of a queue; empty if it does not exist. */
    Optional<Json> options(String queue);

    /** Creates or replaces a schedule. Its message may have a partition and headers, but no other option of a push. */
    ScheduleState schedule(String name, Recurrence when, Push message);

    /** All schedules, by name. */
    List<ScheduleState> schedules();

    /** Pauses or resumes a schedule. */
    ScheduleState pauseSchedule(String name, boolean paused);

    /** Deletes a schedule, if it exists. */
    void deleteSchedule(String name);

    /** A page of the dead letters of a queue, the newest first. A page has at most 1000 entries, and fewer if their payloads are large. */
    List<FailedMessage> deadLetters(String queue, int limit, int offset);

    /** Pushes the message of a dead letter again for the group in which it failed, and deletes the dead letter, if it still exists. */
    void replay(UUID deadLetter);

    /** Deletes a dead letter, if it exists. */
    void deleteDeadLetter(UUID deadLetter);

    /**
     * Searches the next dead letters, the newest first. A call reads at most 10,000 and returns at most 1000, so go on until there is no
     * next page. Like all calls with a filter, it fails on a node before 2.0.0, and if the token may not read payloads.
     *
     * @param after {@link DeadLetterPage#next} of the page before; null for the first
     */
    default DeadLetterPage searchDeadLetters(DeadLetterFilter filter, int limit, @Nullable String after) {
        throw new UnsupportedOperationException("searchDeadLetters");
    }

    /** Writes all dead letters that match as JSON Lines, the newest first. If it throws, the output is incomplete. */
    default DeadLetterTally exportDeadLetters(DeadLetterFilter filter, Appendable out) throws IOException {
        throw new UnsupportedOperationException("exportDeadLetters");
    }

    /**
     * {@linkplain #replay Replays} all dead letters that match and exist when the call begins. The call is not retried. If it fails, some
     * may have been replayed; repeat it for the others.
     */
    default DeadLetterTally replayDeadLetters(DeadLetterFilter filter) {
        throw new UnsupportedOperationException("replayDeadLetters");
    }

    /** Deletes all dead letters that match, in the way of {@link #replayDeadLetters}. */
    default DeadLetterTally deleteDeadLetters(DeadLetterFilter filter) {
        throw new UnsupportedOperationException("deleteDeadLetters");
    }

    /**
     * A page of the delayed messages of a queue. A page has at most 1000 entries, and fewer if their payloads are large.
     *
     * @param after {@link DelayedMessages#next} of the page before; null for the first
     */
    default DelayedMessages delayed(String queue, int limit, @Nullable String after) {
        throw new UnsupportedOperationException("delayed");
    }

    /**
     * Makes a delayed message due now. False if it has been appended or cancelled. Like {@link #cancelDelayed}, the call is not retried.
     */
    default boolean runDelayed(String queue, UUID messageId) {
        throw new UnsupportedOperationException("runDelayed");
    }

    /**
     * Cancels a delayed message: it is never delivered, and its transactionId is free again. False if it has been appended or cancelled.
     * The call is not retried if it fails, because a retry would return false for a message that the first call has cancelled.
     */
    default boolean cancelDelayed(String queue, UUID messageId) {
        throw new UnsupportedOperationException("cancelDelayed");
    }
}
