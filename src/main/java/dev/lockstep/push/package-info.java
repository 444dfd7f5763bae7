/**
 * Pushes over HTTP. Small ones share a transaction that waits for no lock.
 */
package dev.lockstep.push;
