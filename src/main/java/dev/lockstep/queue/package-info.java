/**
 * Queues and their options.
 *
 * <p>A change of options that concerns other tables is an event within the same transaction.
 */
package dev.lockstep.queue;
