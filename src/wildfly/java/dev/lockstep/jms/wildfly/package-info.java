/**
 * An extension of WildFly for what a resource adapter cannot do there. WildFly hands the name in a {@code JMSDestinationDefinition}, and
 * the files {@code *-jms.xml}, only to Artemis. This reads private fields of WildFly, and does not load if they have changed.
 */
package dev.lockstep.jms.wildfly;
