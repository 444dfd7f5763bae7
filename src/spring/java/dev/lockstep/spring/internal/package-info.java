/** What the starter's parts share. Nothing in this package or below it is for applications. */
package dev.lockstep.spring.internal;
