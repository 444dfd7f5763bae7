/** Traces and metrics of pushes and listeners. */
package dev.lockstep.spring.internal.observation;
