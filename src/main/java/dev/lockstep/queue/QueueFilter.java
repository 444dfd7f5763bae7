package dev.lockstep.queue;

import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.rest.Parameters;
import java.time.Instant;

/** Which queues, and which time, statistics are asked for; null = all queues, and the last hour. */
public record QueueFilter(String queue, String namespace, String task, Instant from, Instant to) {
    public static final QueueFilter ALL = new QueueFilter(null, null, null, null, null);

    /** @throws dev.lockstep.platform.error.Refusal bad_request when an instant is invalid, or a name contains a NUL */
    public static QueueFilter of(String queue, String namespace, String task, String from, String to) {
        return new QueueFilter(Parameters.name(queue), Parameters.name(namespace), Parameters.name(task), Parameters.instant("from", from),
            Parameters.instant("to", to));
    }

    /** For statistics of now. */
    public static QueueFilter of(String queue, String namespace, String task) {
        return of(queue, namespace, task, null, null);
    }

    /** The conditions on queue {@code q}. */
    public Conditions conditions() {
        return new Conditions().and("q.name = ?", queue).and("q.namespace = ?", namespace).and("q.task = ?", task);
    }
}
