/**
 * Whether a message may be delivered ({@link dev.lockstep.claim.DeliveryRule}), and the engine for ordered partitions.
 *
 * <p>A claim skips locked cursors. An expired lease is counted by the claim that follows it, and only if the queue has
 * {@code maxDeliveries}.
 */
package dev.lockstep.claim;
