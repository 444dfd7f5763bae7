package dev.lockstep.claim;

/**
 * What a pop reads: a queue, one partition of it, or the queues of a namespace, a task or both.
 *
 * @param queue null for a discovery
 * @param partition null for any partition
 * @param namespace empty for any, as is task
 */
public record PopTarget(String queue, String partition, String namespace, String task) {
    public static PopTarget queue(String queue) {
        return new PopTarget(queue, null, "", "");
    }

    public static PopTarget partition(String queue, String partition) {
        return new PopTarget(queue, partition, "", "");
    }

    public static PopTarget discovery(String namespace, String task) {
        return new PopTarget(null, null, namespace, task);
    }

    /** Whether it is one partition. Such pops create no queue and register no group. */
    public boolean isPinned() {
        return partition != null;
    }

    public boolean isDiscovery() {
        return queue == null;
    }

    /** Whether the partition belongs to one of its queues. */
    boolean includes(Candidate candidate) {
        return (isDiscovery() || queue.equals(candidate.queue())) && (namespace.isEmpty() || namespace.equals(candidate.namespace()))
            && (task.isEmpty() || task.equals(candidate.task()));
    }
}
