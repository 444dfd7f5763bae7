/**
 * The status of a job, and its cancellation. A job is a message, named by its queue, its partition and its transactionId, with its
 * replays in that partition. Owns no table.
 *
 * <p>A cancellation and a delivery never both succeed. A delivery locks its cursor, and the first delivery of a group locks the partition
 * against removal while it creates the cursor. A cancellation takes all these locks, and only then reads what the groups have done.
 *
 * <p>Locks: all cursors of the partition, the job's open messages, the partition. A delayed job needs only the partition.
 */
package dev.lockstep.jobs;
