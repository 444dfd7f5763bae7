/**
 * The operator's switches, and tenants.
 *
 * <p>Owns no table. A tenant's data is deleted in small transactions.
 */
package dev.lockstep.admin;
