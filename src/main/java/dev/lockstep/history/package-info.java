/**
 * What has happened to a message: the traces that consumers record, and recorded steps.
 *
 * <p>Owns the tables {@code trace} and {@code trace_name}.
 */
package dev.lockstep.history;
