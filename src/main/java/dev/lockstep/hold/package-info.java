/**
 * How a handler in the server has its message: locked by its transaction, or leased. The table {@code heartbeat} ends the transactional
 * leases of nodes and applications that have died, see {@link dev.lockstep.hold.SilenceJob}.
 */
package dev.lockstep.hold;
