/** Finds the isolation levels that an application's transaction templates ask for. */
package dev.lockstep.spring.internal.isolation;
