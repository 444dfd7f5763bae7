/** Turns a message into the arguments of a listener's method. */
package dev.lockstep.spring.internal.argument;
