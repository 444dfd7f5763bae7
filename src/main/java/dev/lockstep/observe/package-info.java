/**
 * Statistics: those that a route reads when it is called, and figures about the whole database that are read in the background.
 *
 * <p>Owns the tables {@code queue_sample} and {@code worker_node}, by which nodes tell each other of their handlers and waiting pops, and
 * locks nothing. What always holds for the figures:
 * <ul>
 * <li>Backlogs are differences of offsets; messages are not counted.
 * <li>While nothing changes, only the database's own counters of changes are read. Otherwise reading takes at most a fiftieth of the time.
 * Showing metrics reads nothing.
 * <li>The number of series is limited. Only queues and groups of the default tenant are named, because anybody may read the metrics.
 * </ul>
 */
package dev.lockstep.observe;
