/**
 * Messages that handlers have archived.
 */
package dev.lockstep.archive;
