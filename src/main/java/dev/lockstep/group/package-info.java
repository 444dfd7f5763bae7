/**
 * Consumer groups: registrations, positions and lag.
 *
 * <p>Owns the table {@code consumer_group}. Reads cursors, and has them moved by the package {@code cursor}.
 *
 * <p>A group is registered once on each queue that it reads. The registration says where the group starts on partitions without a cursor. A
 * seek moves or creates cursors and registers nothing.
 *
 * <p>Locks: the queue's row shared, against its deletion; then cursors by (partition id, group); then registrations; then partitions.
 */
package dev.lockstep.group;
