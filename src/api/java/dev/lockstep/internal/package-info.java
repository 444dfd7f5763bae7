/** Rules that the server and the client share. Not for applications: these classes may change in any release. */
package dev.lockstep.internal;
