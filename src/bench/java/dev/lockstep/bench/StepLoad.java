package dev.lockstep.bench;

import org.jspecify.annotations.NullMarked;

/**
 * What the steps of a scenario do. Each acks its messages, and pushes a copy of each to the same partition of a second queue.
 *
 * @param partitions how many partitions the messages are spread over
 * @param perStep how many messages a step has at most
 * @param hasKeys whether it also writes two keys and a timer for each message
 */
@NullMarked
record StepLoad(int partitions, int perStep, boolean hasKeys) {
    static final int WORKERS = 16;
    static final int PARTITIONS = 200;
    static final StepLoad SINGLE = new StepLoad(PARTITIONS, 1, false);
    static final StepLoad LISTS = new StepLoad(PARTITIONS, 10, false);
    static final StepLoad WITH_KEYS = new StepLoad(PARTITIONS, 1, true);
    /** The order of the partition lets only one of the workers have a step at a time. */
    static final StepLoad LONE = new StepLoad(1, 1, false);

    /** With the quotes of JSON, a payload has 256 bytes. */
    private static final int CHARACTERS = 254;

    /** A payload begins with the number of its message. */
    static String payload(int number) {
        String start = number + " ";
        return start + "x".repeat(CHARACTERS - start.length());
    }

    static int numberIn(String payload) {
        return Integer.parseInt(payload, 0, payload.indexOf(' '), 10);
    }

    int partitionOf(int number) {
        return number % partitions;
    }

    /** The smallest backlog of at least so many messages that gives each partition only full steps. */
    int backlogOf(double messages) {
        return Math.ceilDiv(Math.max(1, (int) messages), partitions * perStep) * partitions * perStep;
    }
}
