/**
 * Who may call what, and for which tenant. Each resource declares its level with {@link
 * dev.lockstep.platform.security.RequiredLevel}; a filter checks the caller's token against it before the body is read. For roles with a
 * pattern, each route also declares with {@link dev.lockstep.platform.security.QueueFrom} how its queue is found.
 */
package dev.lockstep.platform.security;
