package dev.lockstep.bench;

import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** A system that commits the ack of a message together with its follow-up, as a {@link StepLoad} says. */
@NullMarked
interface Steps extends AutoCloseable {
    /** A system in a process of its own. */
    interface Peer extends AutoCloseable {
        Steps open(StepLoad load) throws Exception;

        long pid();
    }

    /** Pushes the messages with these numbers, and returns when they are stored. */
    void push(int first, int count) throws Exception;

    /**
     * Runs the workers until the result is closed, which waits for their commits.
     *
     * @param onStep gets the number of a step's messages, on the worker's thread and before the commit
     */
    AutoCloseable start(IntConsumer onStep) throws Exception;

    /** Takes the only waiting message, while no workers run. Running the result commits its step. */
    Runnable take(int number) throws Exception;

    /** Hands over the payload of each committed follow-up. */
    void readFollowUps(Consumer<String> reader) throws Exception;

    /** How many messages have no committed ack. */
    long left() throws Exception;

    @Override
    default void close() {
    }
}
