package dev.lockstep.jms.adapter;

import static dev.lockstep.jms.adapter.PayaraServices.all;
import static dev.lockstep.jms.adapter.PayaraServices.call;
import static dev.lockstep.jms.adapter.PayaraServices.find;
import static dev.lockstep.jms.adapter.PayaraServices.get;
import static dev.lockstep.jms.adapter.PayaraServices.text;

import dev.lockstep.jms.broker.Provider;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Payara restarts an adapter that is reconfigured or redeployed, but does not activate its beans again. */
@NullMarked
final class PayaraStop {
    private PayaraStop() {
    }

    /** Names the beans that stay deployed, unless the server shuts down. */
    static void warnOfBeans() {
        try {
            boolean runs = text(find("org.glassfish.api.admin.ServerEnvironment"), "getStatus").equals("started");
            Set<String> beans = runs ? deployedBeans() : Set.of();
            if (!beans.isEmpty()) {
                Provider.LOG.log(Level.WARNING, "Payara has stopped the resource adapter {0}. These message-driven beans get no messages"
                    + " until you restart the domain: {1}", PayaraDefinition.ADAPTER, String.join(", ", beans));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            Provider.LOG.log(Level.DEBUG, "the server does not tell which beans stop with the adapter", e);
        }
    }

    /** Only Payara knows them, because it deactivates them before it stops the adapter. */
    private static Set<String> deployedBeans() throws ReflectiveOperationException {
        Object registry = Objects.requireNonNull(
            Class.forName("com.sun.enterprise.connectors.ConnectorRegistry").getMethod("getInstance").invoke(null));
        Object adapter = Objects.requireNonNull(call(registry, "getActiveResourceAdapter", String.class, PayaraDefinition.ADAPTER));
        Set<String> beans = new TreeSet<>();
        for (Object endpoint : all(adapter, "getAllEndpointFactories")) {
            beans.add(((MessageEndpointFactory) get(endpoint, "getEndpointFactory")).getEndpointClass().getName());
        }
        return beans;
    }
}
