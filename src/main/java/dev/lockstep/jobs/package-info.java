/**
 * The status of a job, and its cancellation by name or by a filter. A job is a message, named by its queue, its partition and its
 * transactionId, with its replays in that partition. Owns no table.
 *
 * <p>A cancellation and a delivery never both succeed. A delivery locks its cursor, and the first delivery of a group locks the partition
 * against removal while it creates the cursor. A cancellation takes all these locks, and only then reads what the groups have done.
 *
 * <p>Locks: all cursors of the partitions, the jobs' open messages, the partitions. A delayed job needs only its partition.
 */
package dev.lockstep.jobs;
