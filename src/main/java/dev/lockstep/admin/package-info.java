/**
 * The operator's switches, tenants, and the count of payloads by their keys.
 *
 * <p>Owns no table. A tenant's data is deleted in small transactions.
 */
package dev.lockstep.admin;
