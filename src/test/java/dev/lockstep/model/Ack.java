package dev.lockstep.model;

/**
 * What a consumer says about a message.
 *
 * @param delay in minutes; null for the queue's back-off
 */
record Ack(Status status, Long delay, String error) {
    static final Ack COMPLETED = new Ack(Status.COMPLETED, null, "");

    enum Status { COMPLETED, FAILED, RETRY, DLQ }

    @Override
    public String toString() {
        return status + (delay == null ? "" : " with a delay of " + delay + " min") + (error.isEmpty() ? "" : " '" + error + "'");
    }
}
