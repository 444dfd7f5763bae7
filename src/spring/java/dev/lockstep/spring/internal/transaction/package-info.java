/** Makes a push part of the application's transaction, or of what follows its commit. */
package dev.lockstep.spring.internal.transaction;
