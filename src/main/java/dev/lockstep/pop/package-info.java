/**
 * Pops, over HTTP and in steps, and their waiting. Small ones share a transaction that waits for a lock only for a moment.
 */
package dev.lockstep.pop;
