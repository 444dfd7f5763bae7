/**
 * Keeps calls that wait for a database lock from taking all connections and request threads.
 *
 * <p>A transaction with one of the node's few permits waits in the database. Any other gets a short {@code lock_timeout}. If it runs into
 * that, it rolls back, and its call waits in the {@link dev.lockstep.platform.contention.LockWaitQueue} for another attempt.
 *
 * <p>Nothing here knows which lock is held, or by whom. A call says which rows it needs, and stands in their {@link
 * dev.lockstep.platform.contention.Lines}. These and the {@link dev.lockstep.platform.contention.AppendOrder} keep a later write from
 * overtaking one that waits, and each row has one permit at most. A call waits in a line only for earlier calls, and only while it has no
 * transaction, so lines cannot deadlock.
 */
package dev.lockstep.platform.contention;
