/**
 * How a handler in the server has its message: locked by its transaction, or leased.
 */
package dev.lockstep.hold;
