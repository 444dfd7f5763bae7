/**
 * Pushes and acks that programs make in SQL, in their own transactions. The functions {@code push} and {@code ack} of the database leave a
 * row in the table {@code intake}, and this package takes it from there: it appends the message, or wakes the pops that wait for the ack.
 * Steps that send to a crowded work queue leave their messages there too ({@link dev.lockstep.append.Detours}).
 *
 * <p>A row is deleted in the transaction that appends its message, so that happens once. Of the rows of a partition that one snapshot
 * shows, the lowest id goes first. So a push follows those that had committed before it was called, whichever node moves them.
 * Queues take turns ({@link dev.lockstep.intake.Round}).
 *
 * <p>Locks: an advisory one that lets one job move at a time, partitions, then the rows of the intake.
 */
package dev.lockstep.intake;
