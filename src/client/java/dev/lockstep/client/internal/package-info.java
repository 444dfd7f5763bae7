/** Rules that the client and the Spring starter share. Not for applications: these classes may change in any release. */
package dev.lockstep.client.internal;
