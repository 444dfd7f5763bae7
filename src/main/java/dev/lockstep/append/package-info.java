/**
 * The one way to append messages, the guards of each origin, and the loop that appends messages when they are due.
 */
package dev.lockstep.append;
