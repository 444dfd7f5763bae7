/**
 * Deletes what is too old: messages, by the rules of their queue (contract sections B.2, K.13), and partitions that nobody uses.
 *
 * <p>It works by {@code retention_due}, the list of partitions to check; pushes and queue configuration add to it. What a dropped
 * partition leaves behind is deleted by way of {@code dropped_partition}.
 *
 * <p>What always holds:
 * <ul>
 * <li>Messages are deleted from the front of a partition, and {@code log_start} moves past them in the same transaction.
 * <li>A message with a live lease stays. A lease on a message that is nearly old enough is given under a lock of the partition for which
 * deletion waits, so deletion sees every lease.
 * <li>The ids of a deleted message stay in {@code removed_message}, and its partition stays too, until its dedup window ends.
 * <li>Dead letters and archived messages are copies, which have their own expiry.
 * <li>A purge locks like the deletion of a queue, ends leases and moves {@code log_start} at once. Its rows go later, by
 *     {@code purged_range}.
 * <li>A row that cannot be deleted stays in the table before {@code log_start}, where nothing reads it. It does not stop the others.
 * <li>A run costs what is due, however many partitions, messages or queues there are.
 * </ul>
 *
 * <p>Locks: partitions only, in the order of their ids, skipping locked ones. A partition that stays locked gets a transaction of its own
 * that waits for it. Cursors are moved only if nothing locks them. So no transaction ever waits for two locks.
 *
 * <p>The deletion of a queue locks cursors by (partition id, group), then the queue and its partitions by id. While the queue is
 * free, it waits for the partitions first, because their holders may need the queue for a foreign key. It never waits for a leased job
 * of a work queue while it has the partitions, or the other way round. Ids
 * of partitions are never used again, so the messages and finished cursors of a deleted queue can be deleted later, in small transactions.
 */
package dev.lockstep.retention;
