/**
 * The command {@code move-database}, which moves a database to another PostgreSQL by logical replication.
 *
 * <p>At most one of the two databases takes writes. The new one is closed before anything else happens, and opens in one transaction,
 * while the old one is fenced. Until that transaction has committed, the old one may be opened again; afterwards never.
 *
 * <p>The command keeps nothing itself. Settings of the two databases say how far a move is ({@link dev.lockstep.move.Mark}), and each
 * step can be repeated. Locks: an advisory one in the new database, then one in the old.
 */
package dev.lockstep.move;
