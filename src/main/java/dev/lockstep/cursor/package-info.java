/**
 * Where a group stands on a partition: its cursor and, on a work queue, its open messages. Each of the two tables has one writer.
 *
 * <p>Every write that depends on a lease checks its token again, under the lock and by the database's clock. The lease of a message that a
 * handler's transaction holds has no end. No other transaction sees such a lease: a trigger refuses the commit.
 *
 * <p>Locks: cursors, by one statement, in the order of (partition id, group). Open messages come after cursors.
 */
package dev.lockstep.cursor;
