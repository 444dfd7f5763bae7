/**
 * Acks and cursors: what settles a message, and what moves or deletes the position of a group.
 *
 * <p>It knows nothing of pops. The invariants and the lock order are those of {@code dev.lockstep.delivery}.
 */
package dev.lockstep.delivery.cursor;
