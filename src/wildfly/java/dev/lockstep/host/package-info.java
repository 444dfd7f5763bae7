/**
 * Lets applications on a dedicated server see what a stock WildFly would show them, although they share Lockstep's listener and log. It is
 * a module of the server, because it must protect them also while Lockstep is not deployed. {@code dedicated-server.cli} sets it up.
 */
package dev.lockstep.host;
