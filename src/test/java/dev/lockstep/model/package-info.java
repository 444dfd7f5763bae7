/**
 * Compares the server with a reference model of one queue, in seeded random histories.
 *
 * <p>{@code Model}, {@code Reader}, {@code PopRules}, {@code AckRules} and {@code Letters} state what the manual promises, and share no
 * code with the server. {@code History} draws each {@code Action}, which calls the server and tells the {@code Judge} the answer.
 */
package dev.lockstep.model;
