/**
 * Finds applications on the same WildFly that are set up wrongly. It looks from outside, because no code of Lockstep runs in an application
 * that lacks the dependency on it. Shows these faults, and those that applications and the adapter report. Changes nothing in an
 * application, and has no tables.
 */
package dev.lockstep.application;
