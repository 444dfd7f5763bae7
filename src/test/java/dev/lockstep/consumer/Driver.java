package dev.lockstep.consumer;

import dev.lockstep.client.Subscription;
import dev.lockstep.consumer.job.Job;
import dev.lockstep.consumer.job.Journal;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Runs the suite's jobs on one kind of consumer. Different variants are used at the same time, but each by one case at a time. */
public interface Driver {
    int MESSAGES_PER_TRANSACTION = 16;
    /** The back-off of every consumer begins with this delay, and doubles up to {@link #MAX_DELAY}. */
    Duration FIRST_DELAY = Duration.ofMillis(20);
    Duration MAX_DELAY = Duration.ofHours(1);
    /** Of the variants with {@link Trait#TIMEOUT}. */
    Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * What a case asks of a consumer.
     *
     * @param concurrency a consumer that cannot change it uses 1
     * @param leaseSeconds also set as the {@code leaseTime} of the queue
     */
    record Settings(String queue, String group, int concurrency, int leaseSeconds) {
        /** For consumers that are built on the Java client. */
        public Subscription subscription(Variant variant) {
            Subscription plain = new Subscription(queue, group, true, concurrency, leaseSeconds).backoff(FIRST_DELAY, MAX_DELAY)
                .leaseAhead(variant.has(Trait.PREFETCH)).messagesPerTransaction(variant.messagesPerTransaction());
            Subscription batching = variant.has(Trait.BATCH_ACKS) ? plain.batchAcks(true) : plain;
            return variant.has(Trait.MESSAGES_PER_ACK) ? batching.messagesPerAck(16) : batching;
        }
    }

    List<Variant> variants();

    /** Whether a variant differs from others only in a framework. CI leaves it to the release command. */
    default boolean isRepetition(Variant variant) {
        return false;
    }

    /** Part of the error of a job that returns null. */
    default String errorOfNullResult() {
        return "no result";
    }

    /** Starts a consumer that passes each message to {@link Job#run}. Closing it is a graceful stop, and returns when that is complete. */
    AutoCloseable start(Variant variant, Settings settings) throws Exception;

    /** Stops a consumer whose call outlasts the grace period. */
    default void stopAndInterrupt(AutoCloseable consumer) throws Exception {
        consumer.close();
    }

    /** Whether the stop of one consumer waits for that of another, with its whole grace period. */
    default boolean stopsInTurn() {
        return false;
    }

    /** A consumer whose queue is fixed returns the same name for each case. */
    default String queue(Variant variant) {
        return Broker.unique("consumer");
    }

    /** Empty for none. */
    default String group(Variant variant) {
        return "g";
    }

    /** Calls {@link Journal#execute} in the JVM of the jobs. It must work without the database. */
    default String journal(String run, String command) {
        return Journal.execute(run, command);
    }

    /** Sets how long a consumer with a pool of its own waits for a connection, so that a short outage is enough to make it give up. */
    default void connectionTimeout(Duration limit) {
    }

    /** For a consumer with a pool of its own. */
    default void assertPoolIsIdle() {
    }

    default URI server() {
        return URI.create("http://localhost:" + Integer.getInteger("test.http.port"));
    }

    default TestDatabase database() {
        return TestDatabase.ofTestServer();
    }
}
