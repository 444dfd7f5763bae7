/** Knows which partitions of a large queue are unfinished, so that frequent counts and peeks can skip the others. Nothing is locked. */
package dev.lockstep.backlog;
