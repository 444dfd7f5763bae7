/**
 * The step: acks, pushes, keys, timers and positions in one transaction (contract section A).
 *
 * <p>Combines the statements of the other packages. Owns the table {@code recorded_step}: what steps did, while an operator has them
 * recorded.
 *
 * <p>Invariants:
 * <ul>
 * <li>A step is written as a whole or not at all.
 * <li>If several parts are refused, the first is reported: acks, pushes, positions, keys, timers.
 * <li>A step joins the caller's JTA transaction if there is one. Consumers are notified after that has committed.
 * </ul>
 *
 * <p>Locks, in one pipeline: cursors (those of acks and positions together), keys, timers, partitions. Missing queues and partitions are
 * created just before the partitions are locked.
 *
 * <p>Other features apply steps through {@link dev.lockstep.transaction.StepService}.
 */
package dev.lockstep.transaction;
