/**
 * Keeps an application's connections in its transactions on Payara. Not for applications. These classes are in {@code lockstep-api} because
 * they run in each application's class loader.
 */
package dev.lockstep.internal.payara;
