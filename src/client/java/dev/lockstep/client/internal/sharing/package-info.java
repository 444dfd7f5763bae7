/** Decides which concurrent acks or steps go in one call, and when it starts. */
package dev.lockstep.client.internal.sharing;
