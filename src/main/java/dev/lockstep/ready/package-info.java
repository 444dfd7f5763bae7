/**
 * Which partitions may have messages for a group. This is a hint in memory: the database decides about a claim, under the lock.
 */
package dev.lockstep.ready;
