/**
 * Runs handlers inside the server. They are written against {@link dev.lockstep.worker.spi}; docs/workers.md describes what they can rely on.
 *
 * <p>{@code MessageDispatcher} says how a handler gets its messages, and the step service writes all that it does.
 *
 * <p>What always holds:
 * <ul>
 * <li>In transactional mode the claim, the handler's work and the settlement are one commit, or nothing. Only the worker can commit: a trigger
 * on {@code cursor} refuses a commit while the message is held.
 * <li>Work that is undone ends in a JTA rollback. Its message is reserved meanwhile, and then claimed again at the same attempt.
 * <li>On a queue with {@code maxDeliveries}, a message that may have crashed a server is leased in a transaction of its own before the
 * handler gets it, so that the next crash is counted.
 * <li>Whatever a handler throws, breaks or leaves open costs its own message at most an attempt.
 * <li>One call is one transaction. A list that is rolled back costs none of its messages an attempt.
 * <li>At its timeout, and after the grace period of a stop, a call loses its connection and its messages, whether or not its thread
 * returns. A call that was interrupted is never acked.
 * <li>Without handlers there is no handler thread, no connection and no statement.
 * </ul>
 *
 * <p>Locks: the claim locks its cursor until the end of the transaction, before anything that the handler locks. Pops and other workers skip it.
 * The handler's messages and timers are stored last, after the application's flush, in the general lock order.
 */
package dev.lockstep.worker;
