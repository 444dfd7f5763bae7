/** Finds, declares, starts and stops the listeners, queues and schedules of an application. */
package dev.lockstep.spring.internal.startup;
