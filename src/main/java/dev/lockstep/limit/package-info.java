/**
 * How many messages consumers may have at once, and how fast they get them. A claim locks the keys of its limits last.
 */
package dev.lockstep.limit;
