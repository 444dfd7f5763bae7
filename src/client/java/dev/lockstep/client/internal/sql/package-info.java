/** Calls the SQL functions in the transactions of an application. */
package dev.lockstep.client.internal.sql;
