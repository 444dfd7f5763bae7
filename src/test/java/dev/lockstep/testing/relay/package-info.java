/** A relay between a client and PostgreSQL that delays or breaks chosen commits, as a failover or a pooler's restart does. */
package dev.lockstep.testing.relay;
