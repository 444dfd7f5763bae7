package dev.lockstep.testing;

/** Makes the dead letters of a {@link TestQueue}. */
public final class DeadLetterPile {
    private DeadLetterPile() {
    }

    /** Pushes a message, and gives it up. */
    public static void fail(TestQueue queue, Object payload, Object... fields) {
        queue.push(payload, fields);
        queue.ack(queue.one(), "dlq", "error", "no mail\n[causes]\nconnection refused");
    }

    /**
     * Adds many at once, which all fail at the same instant.
     *
     * @param payload SQL for the JSON text of the one with the number {@code n}, from 1
     */
    public static void add(TestQueue queue, int amount, String payload) {
        queue.push("creates the partition");
        queue.ack(queue.one(), "completed");
        TestDatabase.ofTestServer().execute("""
            insert into lockstep.dead_letter (id, queue_id, partition_id, message_offset, consumer_group, message_id, transaction_id,
                payload, message_created_at, error, retry_count, failed_at)
            select gen_random_uuid(), p.queue_id, p.id, -1, 'g', gen_random_uuid(), 't' || n, %s, now(), 'the bank is down', 0, now()
            from lockstep.partition p, generate_series(1, ?) n
            where p.queue_id = (select id from lockstep.queue where name = ?)""".formatted(payload), amount, queue.name());
    }

    /** Other tests on the shared server would have to read them. */
    public static void remove(TestQueue queue) {
        Http.ofTestServer().delete("/api/v1/dlq?queue=" + queue.name());
    }
}
