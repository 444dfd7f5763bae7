package dev.lockstep.jms.message;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.step.Ack;
import jakarta.jms.JMSException;
import org.jspecify.annotations.NullMarked;

/** Lets a framework run a received message in database transactions of its own, and say why they have failed. */
@NullMarked
public interface JmsDelivery {
    /** Takes the message from its session. The caller then acks it, and calls {@link #end}. False if a transaction has acked it. */
    boolean takeOver();

    /** Acks the message in this thread's transaction. After a rollback, this may be repeated in another. */
    void acknowledge() throws JMSException;

    /** The message as it is stored. */
    ReceivedMessage received();

    /** The ack that completes the message. */
    Ack ack();

    /**
     * Sets the ack that is sent if the one in SQL does not commit, or if the session rolls back or recovers. The action runs on another
     * thread if that makes a dead letter.
     */
    void reportAs(Ack outcome, Runnable ifDeadLetter);

    /** Says that no attempt counts if the ack does not commit. */
    void excuse();

    /** Gives the message back unless its ack has committed. */
    void end(boolean isCommitted);
}
