/**
 * The program behind {@code bin/install-into-wildfly}. It runs outside the server, on the libraries of that server's command line.
 * {@link dev.lockstep.install.Survey} is all that it reads of a server. The checks, the switch and the proof are functions of it.
 */
package dev.lockstep.install;
