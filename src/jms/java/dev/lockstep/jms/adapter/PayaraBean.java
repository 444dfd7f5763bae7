package dev.lockstep.jms.adapter;

import static dev.lockstep.jms.adapter.PayaraServices.get;
import static dev.lockstep.jms.adapter.PayaraServices.getOrNull;
import static dev.lockstep.jms.adapter.PayaraServices.text;

import dev.lockstep.jms.broker.Provider;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What Payara knows of a message-driven bean, but tells only the adapter of OpenMQ.
 *
 * @param destination the JNDI name from {@code mappedName}, {@code jndi-name} or {@code message-destination-link}, or an empty text
 * @param poolSize how many instances may work at once
 */
@NullMarked
record PayaraBean(String destination, int poolSize) {
    /** The bean that this thread is activating. Empty on any server but Payara. */
    static Optional<PayaraBean> current() {
        if (!PayaraServices.arePresent()) {
            return Optional.empty();
        }
        try {
            Object invocation = get(PayaraServices.find("org.glassfish.api.invocation.InvocationManager"), "getCurrentInvocation");
            Object container = get(invocation, "getContainer");
            Object descriptor = get(container, "getEjbDescriptor");
            String own = text(descriptor, "getJndiName");
            Object linked = getOrNull(descriptor, "getMessageDestination");
            return Optional.of(new PayaraBean(own.isEmpty() && linked != null ? text(linked, "getJndiName") : own,
                (Integer) get(get(container, "getPoolDescriptor"), "getMaxPoolSize")));
        } catch (ReflectiveOperationException | RuntimeException e) {
            Provider.LOG.log(System.Logger.Level.WARNING, "This version of Payara does not tell the mappedName and the pool of a"
                + " message-driven bean. Give the bean the activation properties destinationLookup and maxSession", e);
            return Optional.empty();
        }
    }
}
