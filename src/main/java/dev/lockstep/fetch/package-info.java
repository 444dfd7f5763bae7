/**
 * Reads of partitions by offset. They lock nothing, and no group notices them.
 */
package dev.lockstep.fetch;
