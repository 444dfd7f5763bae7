package dev.lockstep.model;

/** A message that a group has not settled. */
final class Task {
    final Message message;
    /** The last one, also if it has expired; null if it was ended in another way. */
    Lease lease;
    /** A handler has taken it after its lease expired. If that handler has only rolled back, the server still has the old lease. */
    boolean mayKeepExpiredLease;
    boolean wasDelivered;
    /** It was given back behind another message of an ordered batch. So on a work queue it waits like one that was never delivered. */
    boolean waitsAnew;
    /** A handler may have leased it ahead, and lost that lease to an operator. */
    boolean mayHaveAttempt;
    /** Counts only where messages are settled one by one. */
    Retries retries = Retries.NONE;
    /** Why its last attempt failed; empty if it did not, or if the server need not know. */
    String error = "";
    /** The expired leases that must count for {@code maxDeliveries}, and those that may. */
    int sureCrashes;
    int possibleCrashes;
    /** Its last lease that has counted among them. */
    Lease countedLease;
    /** That of its last delivery. */
    int attempt;
    Turn turn = Turn.UNKNOWN;
    /** The end of its partition when an ack last gave it back. */
    long endAtReturn;

    /** Where a job of a work queue that has come back stands among the fresh jobs of its priority. */
    enum Turn { UNKNOWN, FIRST, BEHIND, DELAYED }

    /** @param isAlone whether the pop got one message */
    record Lease(String name, long until, boolean isAlone) {
    }

    record Retries(int failures, long notBefore) {
        static final Retries NONE = new Retries(0, 0);

        @Override
        public String toString() {
            return equals(NONE) ? "" : " failed " + failures + " times, waits until " + notBefore;
        }
    }

    Task(Message message) {
        this.message = message;
    }

    long offset() {
        return message.offset();
    }

    boolean isLeasedAt(long now) {
        return lease != null && lease.until() > now;
    }

    boolean hasLease(String name) {
        return lease != null && lease.name().equals(name);
    }

    @Override
    public String toString() {
        return message + (wasDelivered ? " delivered" : "") + (waitsAnew ? " in order" : "") + (mayKeepExpiredLease ? " once leased" : "")
            + (lease == null ? "" : " " + lease.name() + " until " + lease.until())
            + (turn == Turn.UNKNOWN ? "" : " " + turn) + (turn == Turn.BEHIND ? " " + endAtReturn : "")
            + retries + (error.isEmpty() ? "" : " '" + error + "'")
            + (possibleCrashes == 0 ? "" : " crashed " + sureCrashes + " to " + possibleCrashes + " times");
    }
}
