package dev.lockstep.jms.adapter;

import static dev.lockstep.jms.adapter.PayaraServices.all;
import static dev.lockstep.jms.adapter.PayaraServices.call;
import static dev.lockstep.jms.adapter.PayaraServices.find;
import static dev.lockstep.jms.adapter.PayaraServices.get;
import static dev.lockstep.jms.adapter.PayaraServices.text;

import dev.lockstep.jms.broker.Provider;
import dev.lockstep.worker.spi.ApplicationFaults;
import dev.lockstep.worker.spi.ApplicationFaults.Fault;
import dev.lockstep.worker.spi.ApplicationFaults.Kind;
import java.lang.System.Logger.Level;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Redirects the connection factories that applications define to Lockstep, after Payara has read an application and before it runs any of
 * its code. Payara would create them for OpenMQ, whichever adapter the message-driven beans use.
 */
@NullMarked
final class PayaraDefinitions {
    /** The address of the server's own broker. {@code install-jms} sets it when it moves the factories of the server. */
    private static final String REPLACED_BROKER = "dev.lockstep.jms.replaces";
    private static final String DEFAULT_ADAPTER = "com.sun.enterprise.connectors.inbound.ramid";
    private static final String EVENTS = "org.glassfish.api.event.Events";
    private static final String LISTENER = "org.glassfish.api.event.EventListener";
    private static final String APPLICATION = "com.sun.enterprise.deployment.Application";

    /** The owner of each application's faults, by its name. */
    private final Map<String, Object> faultOwners = new ConcurrentHashMap<>();
    private @Nullable Object listener;

    /** At boot, Payara starts adapters before applications. An application that already runs may have created its factories. */
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    void start() {
        try {
            Class<?> type = Class.forName(LISTENER);
            Object identity = new Object();
            listener = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) ->
                switch (method.getName()) {
                    case "event" -> {
                        observe(arguments[0]);
                        yield null;
                    }
                    case "equals" -> proxy == arguments[0];
                    default -> method.invoke(identity, arguments);
                });
            call(find(EVENTS), "register", type, listener);
            if (System.getProperty(REPLACED_BROKER) != null) {
                reportRunning();
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            reportFailure("Payara", e);
        }
    }

    void stop() {
        faultOwners.keySet().forEach(this::withdrawFaults);
        try {
            if (listener != null) {
                call(find(EVENTS), "unregister", Class.forName(LISTENER), listener);
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            Provider.LOG.log(Level.DEBUG, "the server has no events any more", e);
        }
    }

    private void observe(Object event) {
        String application = "Payara";
        try {
            String type = text(get(event, "type"), "type");
            if (type.equals("Application_Prepared")) {
                Object deployment = get(event, "hook");
                Object descriptor = call(deployment, "getModuleMetaData", Class.class, Class.forName(APPLICATION));
                if (descriptor != null) {
                    application = text(descriptor, "getRegistrationName");
                    redirectFactories(application, descriptor);
                }
            } else if (type.equals("Application_Unloaded")) {
                withdrawFaults(text(get(event, "hook"), "getName"));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            reportFailure(application, e);
        }
    }

    private static void redirectFactories(String application, Object descriptor) throws ReflectiveOperationException {
        if (!PayaraDefinition.ADAPTER.equals(System.getProperty(DEFAULT_ADAPTER))) {
            return;
        }
        boolean redirects = System.getProperty(REPLACED_BROKER) != null;
        Set<String> logged = new HashSet<>();
        for (PayaraDefinition definition : PayaraDefinition.in(descriptor)) {
            if (definition.usesLockstep()) {
                continue;
            }
            Optional<String> other = definition.otherBroker(ownBroker());
            String outcome;
            if (other.isPresent()) {
                outcome = "stays with its broker, because it has " + other.get();
            } else if (redirects) {
                definition.redirectToLockstep();
                outcome = "is Lockstep's";
            } else {
                outcome = "sends to OpenMQ, but message-driven beans read from Lockstep. To change that, run install-jms with --factories";
            }
            if (logged.add(definition.name())) {
                Provider.LOG.log(other.isEmpty() && !redirects ? Level.WARNING : Level.INFO, "{0}: the connection factory {1} {2}",
                    application, definition.name(), outcome);
            }
        }
    }

    private void reportRunning() throws ReflectiveOperationException {
        Object registry = find("org.glassfish.internal.data.ApplicationRegistry");
        for (Object name : all(registry, "getAllApplicationNames")) {
            Object entry = call(registry, "get", String.class, name);
            Object descriptor = entry == null ? null : call(entry, "getMetaData", Class.class, Class.forName(APPLICATION));
            if (descriptor != null) {
                for (PayaraDefinition definition : PayaraDefinition.in(descriptor)) {
                    if (definition.otherBroker(ownBroker()).isEmpty()) {
                        report(name.toString(), name + " has started before the adapter, so its connection factory " + definition.name()
                            + " still sends to OpenMQ. Restart the domain. If that does not help, give");
                    }
                }
            }
        }
    }

    private static OpenMqAddress ownBroker() {
        return OpenMqAddress.of(System.getProperty(REPLACED_BROKER, ""));
    }

    private void reportFailure(String application, Exception why) {
        Provider.LOG.log(Level.DEBUG, "the definitions of connection factories cannot be read or changed", why);
        if (System.getProperty(REPLACED_BROKER) != null) {
            report(application, application + ": connection factories that applications define may still send to OpenMQ, because this"
                + " version of Payara does not let Lockstep change them (" + why + "). Give");
        }
    }

    /** @param problem ends with the verb "give", which the appended remedy continues */
    private void report(String application, String problem) {
        String message = problem + " each definition the resourceAdapter " + PayaraDefinition.ADAPTER + " and transactional=false. Its"
            + " sessions then still join transactions, unless it has the property joinsTransactions=false";
        Object owner = faultOwners.computeIfAbsent(application, _ -> new Object());
        if (ApplicationFaults.report(owner, new Fault(Kind.CANNOT_START, application, null, message))) {
            Provider.LOG.log(Level.ERROR, message);
        }
    }

    private void withdrawFaults(String application) {
        Object owner = faultOwners.remove(application);
        if (owner != null) {
            ApplicationFaults.withdraw(owner);
        }
    }
}
