package dev.lockstep.queues;

import dev.lockstep.internal.JmsQueues;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Opens queues and pulls their messages. In the server, look it up by {@link #JNDI_NAME}; it works for the default tenant. Outside the
 * server, call {@code LockstepClient.queues()}. No method joins the caller's transaction. An empty group stands for the consumers without
 * one.
 *
 * <p>In the server, a call inside a transaction that has used the database needs a second connection of the pool. A burst of such calls
 * can exhaust the pool: call outside the transaction, or allow two connections for each request.
 */
@NullMarked
public interface Queues {
    /** The maximum length of a group's description. */
    int MAX_DESCRIPTION = 1000;

    /** The JNDI name if Lockstep is deployed as {@code lockstep.war}. */
    String JNDI_NAME = "java:global/lockstep/Queues!dev.lockstep.queues.Queues";

    /** The maximum number of offsets that {@link #take} chooses from. */
    int MAX_OFFSETS = 64;

    /**
     * The result of {@link #open}.
     *
     * @param created whether the group is new; without one, the queue
     * @param ordered false for a work queue
     */
    record Opened(boolean created, boolean ordered) {
    }

    /**
     * A message under a lease.
     *
     * @param payload JSON text
     * @param attempt how often it has been delivered, starting at 1
     * @param ack the ack to add to a step to complete the message
     */
    record Leased(Head head, String payload, int attempt, Ack ack) {
    }

    /**
     * Creates the queue if it is missing, and registers the group for new messages if it is missing. Changes no option of an existing
     * queue.
     *
     * @param options of a new queue, each as {@code name=value}
     * @param lifetimeSeconds 0 for no limit. Otherwise up to 86,400: the group, or without one the queue, is temporary, and is deleted
     *     unless it is opened again within this time. A lifetime is rejected for an existing permanent queue or group
     */
    Opened open(String queue, String group, List<String> options, int lifetimeSeconds);

    /** Deletes the group, or without one the queue, if it is temporary. */
    void close(String queue, String group);

    /** Deletes a group on a queue. Over HTTP this needs the role of an administrator. */
    void deleteGroup(String queue, String group);

    boolean exists(String queue);

    /** Leases the next message. Waits for one up to 60 seconds. A group that is not registered starts with new messages. */
    Optional<Leased> pop(String queue, String group, int leaseSeconds, Duration wait);

    /** Leases a batch of messages under one lease, without waiting. */
    default List<Leased> popMany(String queue, String group, int leaseSeconds, int most) {
        return pop(queue, group, leaseSeconds, Duration.ZERO).stream().toList();
    }

    /** The pop of a Jakarta Messaging consumer. It leases for 30 seconds, and creates a missing queue with the options of a JMS queue. */
    default List<Leased> receive(String queue, String group, int most, Duration wait) {
        return pop(queue, group, JmsQueues.LEASE_SECONDS, wait).stream().toList();
    }

    /**
     * Undoes the delivery of messages of one lease: they keep their place, and their {@link Leased#attempt} does not grow. Where a
     * partition is read in order, the whole lease ends. If the server does not support releasing, the messages are acked with
     * {@link Ack#retry}.
     */
    default void release(List<Leased> messages) {
        if (!messages.isEmpty()) {
            Step step = new Step();
            messages.forEach(one -> step.ack(one.ack().retry()));
            commit(step);
        }
    }

    /**
     * For a library whose consumers decide which messages of a group they want. Returns when the group starts, by the database's clock;
     * empty if it is not registered, or the server does not support this call.
     *
     * @param expiryHeader from now on the group gets messages with this header even after they have expired, so that those which its
     *     consumers do not want do not become dead letters. Null for none
     * @param description which messages its consumers want, for the console; at most {@value #MAX_DESCRIPTION} characters. Null for none
     */
    default Optional<Instant> join(String queue, String group, @Nullable String expiryHeader, @Nullable String description) {
        return Optional.empty();
    }

    /** Joins a group without a description. */
    default Optional<Instant> join(String queue, String group, @Nullable String expiryHeader) {
        return join(queue, group, expiryHeader, null);
    }

    /** A page of the messages that wait for the consumers without a group, by partition and offset. Empty at the end. */
    List<Peek.Found> peek(Peek page);

    /**
     * Leases the first of these messages that can be delivered now to a consumer without a group, and leaves all others to other consumers.
     * Where a partition is read in order, only its next message can be. Expired messages among them are dead-lettered or dropped, as in a
     * pop.
     */
    Optional<Leased> take(String queue, String partition, List<Long> offsets, int leaseSeconds);

    /** Extends a lease to at least {@code seconds} from now. Returns false if the lease has already ended. */
    boolean extend(String leaseId, int seconds);

    /** Applies a step in a transaction of its own. */
    StepResult commit(Step step);
}
