/** Lets the sends and acks of Spring's JMS support commit in the application's transaction. */
package dev.lockstep.spring.internal.jms;
