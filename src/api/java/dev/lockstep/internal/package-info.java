/**
 * Rules that the server and the libraries share. Not for applications. What a released library links to must stay, because a WAR may bundle
 * that library and get these classes from a newer server.
 */
package dev.lockstep.internal;
