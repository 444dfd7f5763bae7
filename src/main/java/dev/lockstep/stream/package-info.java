/**
 * The stream routes: registered queries, their state, and the cycle that commits state, pushes and the ack of a leased batch together.
 *
 * <p>Owns the tables {@code stream_query} and {@code stream_state}. A query's state for one partition is a shard.
 *
 * <p>Invariants:
 * <ul>
 * <li>A cycle is written as a whole or not at all.
 * <li>A cycle applies only if it and the partition have the same lease, or neither has one. So nobody changes the state between a pop and
 * the cycle that settles it.
 * <li>A claim is an ordinary lease whose batch is empty, so the same fence holds for the cycle that closes the windows of an idle partition.
 * <li>A reset gives the query a new id. Cycles of the old program then find no query.
 * </ul>
 *
 * <p>Locks, in this order: the query (shared), the shard, the cursor, the source partition (against its deletion only), the partitions of the
 * pushes. State is written under the lock of its shard.
 */
package dev.lockstep.stream;
