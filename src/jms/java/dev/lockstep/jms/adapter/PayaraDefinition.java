package dev.lockstep.jms.adapter;

import static dev.lockstep.jms.adapter.PayaraServices.all;
import static dev.lockstep.jms.adapter.PayaraServices.call;
import static dev.lockstep.jms.adapter.PayaraServices.get;
import static dev.lockstep.jms.adapter.PayaraServices.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Payara's descriptor of a connection factory that an application defines. Payara makes the factory of it at the first lookup. */
@NullMarked
record PayaraDefinition(Object descriptor) {
    static final String ADAPTER = "lockstep-jms";

    private static final String TRANSACTION_SUPPORT = "org.glassfish.connector-connection-pool.transaction-support";
    private static final String DESCRIPTORS = "com.sun.enterprise.deployment.";
    /** For each kind of descriptor, the getters of its parts. */
    private static final Map<String, List<String>> PARTS = Map.of(
        "Application", List.of("getBundleDescriptors"),
        "BundleDescriptor", List.of("getExtensionsDescriptors", "getManagedBeans"),
        "EjbBundleDescriptor", List.of("getEjbs", "getInterceptors"));

    /** The definitions in the descriptor of an application and in its parts. One name may have several. */
    static List<PayaraDefinition> in(Object owner) throws ReflectiveOperationException {
        List<PayaraDefinition> found = new ArrayList<>();
        Class<?> kinds = Class.forName("org.glassfish.deployment.common.JavaEEResourceType");
        if (Class.forName(DESCRIPTORS + "JndiNameEnvironment").isInstance(owner)
            && call(owner, "getResourceDescriptors", kinds, kinds.getField("JMSCFDD").get(null)) instanceof Collection<?> own) {
            own.forEach(descriptor -> found.add(new PayaraDefinition(descriptor)));
        }
        for (Map.Entry<String, List<String>> kind : PARTS.entrySet()) {
            if (Class.forName(DESCRIPTORS + kind.getKey()).isInstance(owner)) {
                for (String getter : kind.getValue()) {
                    for (Object part : all(owner, getter)) {
                        found.addAll(in(part));
                    }
                }
            }
        }
        return found;
    }

    String name() throws ReflectiveOperationException {
        return text(descriptor, "getName");
    }

    boolean usesLockstep() throws ReflectiveOperationException {
        return text(descriptor, "getResourceAdapter").equals(ADAPTER);
    }

    /** The adapter or property that points it to a broker other than the server's own; empty if there is none. */
    Optional<String> otherBroker(OpenMqAddress own) throws ReflectiveOperationException {
        String adapter = text(descriptor, "getResourceAdapter");
        if (!adapter.isEmpty() && !adapter.equals("jmsra")) {
            return Optional.of("the adapter " + adapter);
        }
        Properties properties = properties();
        return properties.stringPropertyNames().stream().filter(key -> own.differsFrom(key, properties.getProperty(key))).findFirst()
            .map(key -> key + "=" + properties.getProperty(key));
    }

    /** Keeps only the client id, and whether sessions join a transaction. The other properties are meant for OpenMQ or for a pool. */
    void redirectToLockstep() throws ReflectiveOperationException {
        Properties properties = properties();
        // as Payara decides it for OpenMQ
        boolean joins = (Boolean) get(descriptor, "isTransactionSet") ? (Boolean) get(descriptor, "isTransactional")
            : Set.of("XATransaction", "LocalTransaction").contains(properties.getProperty(TRANSACTION_SUPPORT, ""));
        Optional<String> clientId = properties.stringPropertyNames().stream()
            .filter(key -> key.equalsIgnoreCase("clientId") || key.equals("imqConfiguredClientID")).findFirst()
            .map(properties::getProperty);

        properties.clear();
        clientId.ifPresent(id -> properties.setProperty("clientId", id));
        properties.setProperty("joinsTransactions", Boolean.toString(joins));
        // sessions join through the data source; for a transactional factory Payara would demand XA
        call(descriptor, "setTransactional", boolean.class, false);
        call(descriptor, "setUser", String.class, null);
        call(descriptor, "setPassword", String.class, null);
        // Lockstep's factory has the interfaces for queues and for topics too
        call(descriptor, "setInterfaceName", String.class, "jakarta.jms.ConnectionFactory");
        call(descriptor, "setResourceAdapter", String.class, ADAPTER);
    }

    private Properties properties() throws ReflectiveOperationException {
        return (Properties) get(descriptor, "getProperties");
    }
}
