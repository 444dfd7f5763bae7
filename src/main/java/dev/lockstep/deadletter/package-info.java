/**
 * Lists, searches, replays, encrypts and purges dead letters.
 *
 * <p>A replay pushes the message and deletes its dead letter in one transaction. Dead letters are locked last, after partitions.
 */
package dev.lockstep.deadletter;
