/**
 * Delivery: pops, acks, leases and dead letters (contract sections A.3, A.4, B.3 to B.5).
 *
 * <p>Owns the tables {@code cursor}, {@code open_message}, {@code reservation}, {@code delivery_limit},
 * {@code failed_attempt}, {@code dead_letter} and {@code message_archive}.
 *
 * <p>Invariants:
 * <ul>
 * <li>A delivery changes the group's cursor and, on a work queue, its open messages. Messages are never updated.
 * <li>Every write that depends on a lease checks its token again, under the cursor's lock and by the database's clock.
 * <li>A dead letter is committed together with the cursor that moves past its message.
 * <li>Why a message failed is written with the cursor that releases it, and only then. Nothing removes it when the message succeeds: its
 * offset says whether it still counts.
 * <li>An expired lease is counted by the claim that follows it, with the claim or the dead letter, and only if the queue has
 * {@code maxDeliveries}. See {@link dev.lockstep.delivery.DeliveryCap}.
 * <li>The lease of a message that a worker's transaction holds has no end. No other transaction sees such a lease: a trigger refuses the
 * commit.
 * <li>The {@link dev.lockstep.delivery.ReadinessIndex readiness index} is a hint. The database decides about a claim, under the lock.
 * </ul>
 *
 * <p>Locks: cursors, by one statement, in the order of (partition id, group). Acks wait for a cursor. Pops skip locked cursors,
 * unless they are shared. Open messages come after cursors. Neither acks nor pops lock a partition. Claims on a queue with limits lock the keys of these limits last.
 *
 * <p>Concurrent {@link dev.lockstep.delivery.cursor.AckBatches acks} and {@link dev.lockstep.delivery.Pops pops} share a transaction that waits for
 * a lock only for a moment; a call that would have to wait longer gets its own transaction.
 */
package dev.lockstep.delivery;
