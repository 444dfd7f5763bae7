/**
 * The engine for the partition {@code Default} of a work queue, whose cursor hands out single messages. Pops wait for that cursor.
 */
package dev.lockstep.workqueue;
