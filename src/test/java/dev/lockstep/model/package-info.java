/**
 * Compares the server with a reference model of one queue, in seeded random histories.
 *
 * <p>{@code Model}, {@code Reader}, {@code PopRules}, {@code AckRules} and {@code Letters} state what the manual promises, and share no
 * code with the server. {@code History} draws each {@code Action}, which calls the server and tells the {@code Judge} the answer.
 *
 * <p>{@code FaultyHistories} runs them on a {@code FaultyWire}, whose commits are slow or lost, and adds the {@code BooksHistory}.
 */
package dev.lockstep.model;
