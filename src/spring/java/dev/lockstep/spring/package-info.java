/**
 * Lockstep for Spring Boot. {@link dev.lockstep.spring.LockstepTemplate} pushes in the current transaction, and a
 * {@link dev.lockstep.spring.LockstepListener} method runs in the transaction of its ack.
 */
package dev.lockstep.spring;
