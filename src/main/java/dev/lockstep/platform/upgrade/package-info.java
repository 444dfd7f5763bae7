/**
 * What a running node knows about earlier releases: whether their nodes still work on its schema, and whether data of theirs lies unopened
 * beside it. The migration itself is in {@code platform.database}. This package owns no table, only a switch for each format.
 */
package dev.lockstep.platform.upgrade;
