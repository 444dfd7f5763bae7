/** What WildFly and Payara know about a transaction, and JTA has no methods for. */
package dev.lockstep.platform.jta;
