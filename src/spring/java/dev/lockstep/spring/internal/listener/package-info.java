/** Calls a listener in the transaction of its ack, and shares the connection pool among listeners. */
package dev.lockstep.spring.internal.listener;
