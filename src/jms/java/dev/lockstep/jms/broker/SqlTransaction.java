package dev.lockstep.jms.broker;

import dev.lockstep.step.Push;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A database transaction of an application outside the server. Sessions of every mode write their sends and acks in it. */
@NullMarked
public interface SqlTransaction {
    void send(Push message);

    /** Returns false, and leaves the transaction as it was, if the queue is missing. It costs more than {@link #send}. */
    boolean sendIfQueueExists(Push message);

    /** @param receipt the server's name for the delivery */
    void acknowledge(String receipt);

    /** Tells the callback, at the end of the transaction, whether the work so far has committed. */
    void whenEnded(Consumer<Boolean> callback);

    /** Whether the framework's call on this thread sends a request, and waits for its reply. */
    boolean isInSendAndReceive();

    /** Keeps the transaction from committing if this flag is set by then. */
    void rollBackIf(AtomicBoolean isUndone);
}
