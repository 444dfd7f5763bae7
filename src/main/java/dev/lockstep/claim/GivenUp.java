package dev.lockstep.claim;

import org.jspecify.annotations.NullMarked;

/**
 * A message that becomes a dead letter, or is dropped if the queue keeps none.
 *
 * @param attempts how often it was delivered
 * @param expiries how often a lease that had no other message has expired
 */
@NullMarked
public record GivenUp(long offset, DeliveryRule.Verdict why, int attempts, int expiries) {
}
