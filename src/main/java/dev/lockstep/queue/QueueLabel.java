package dev.lockstep.queue;

import org.jspecify.annotations.NullMarked;

/** What the statistics of queues are summed up by. */
@NullMarked
public enum QueueLabel {
    NAMESPACE("namespace"), TASK("task"), QUEUE("name");

    private final String column;

    QueueLabel(String column) {
        this.column = column;
    }

    /** Its column in the table {@code queue}. */
    public String column() {
        return column;
    }
}
