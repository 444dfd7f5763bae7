/**
 * Partitions and their messages: the tables, and how offsets, instants and ids are given. {@code append} is the way in.
 *
 * <p>What always holds:
 * <ul>
 * <li>Offsets are assigned without gaps, under the partition's lock, which is held until the commit.
 * <li>Inside a partition, created_at never falls, and (created_at in milliseconds, message id) sorts as the offset.
 * <li>Inside the queue's deduplication window a transactionId is stored once, even if several calls push it at the same time.
 * <li>A payload is the JSON text that was sent. Only a cancellation updates a message ({@code CancellationRepository}).
 * </ul>
 *
 * <p>Locks: partitions, in the order of their ids, after everything else that a call locks. Missing queues and partitions are created
 * before that, in the order of their names.
 */
package dev.lockstep.message;
