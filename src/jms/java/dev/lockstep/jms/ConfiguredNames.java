package dev.lockstep.jms;

import dev.lockstep.jms.message.Destinations;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.InvalidNameException;
import javax.naming.Name;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.OperationNotSupportedException;
import org.jspecify.annotations.NullMarked;

/** The factories and destinations that JNDI properties declare. It inherits the methods that it does not support, and they all throw. */
@NullMarked
@SuppressWarnings({"BanJNDI", "JdkObsolete"}) // it reads a map of its own; JNDI demands a Hashtable
final class ConfiguredNames extends InitialContext {
    /** What clients of Artemis and of WildFly find without declaring it. */
    private static final List<String> USUAL_FACTORIES =
        List.of("ConnectionFactory", "QueueConnectionFactory", "TopicConnectionFactory", "jms/RemoteConnectionFactory");

    private final Hashtable<Object, Object> environment;
    private final Map<String, Object> names;
    /** Empty, or the path of this subcontext and a slash. */
    private final String prefix;

    ConfiguredNames(Hashtable<?, ?> given) throws NamingException {
        this(new Hashtable<>(given), new TreeMap<>(), "");
        if (given instanceof Properties properties) {
            properties.stringPropertyNames().forEach(key -> environment.putIfAbsent(key, properties.getProperty(key)));
        }
        if (environment.containsKey(PROVIDER_URL)) {
            Object usual = factory(PROVIDER_URL);
            USUAL_FACTORIES.forEach(name -> names.put(name, usual));
        }
        for (Object key : environment.keySet()) {
            declare(key.toString());
        }
    }

    private ConfiguredNames(Hashtable<Object, Object> environment, Map<String, Object> names, String prefix) throws NamingException {
        super(true);
        this.environment = environment;
        this.names = names;
        this.prefix = prefix;
    }

    private void declare(String key) throws NamingException {
        String name = plain(key.substring(key.indexOf('.') + 1));
        if (key.startsWith("connectionFactory.")) {
            names.put(name, factory(key));
        } else if (key.startsWith("queue.") || key.startsWith("topic.")) {
            names.put(name, destination(key.startsWith("topic."), value(key), key));
        }
    }

    private String value(String key) {
        Object value = environment.get(key);
        return value instanceof char[] secret ? new String(secret) : Objects.toString(value, "").strip();
    }

    private LockstepConnectionFactory factory(String key) throws NamingException {
        try {
            return new FactoryUrl(value(key), value(SECURITY_CREDENTIALS)).factory();
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(key + ": " + e.getMessage());
        }
    }

    private static Destination destination(boolean isTopic, String name, String source) throws NamingException {
        try {
            return Destinations.ofArtemis(name, isTopic);
        } catch (JMSException e) {
            throw new InvalidNameException(source + ": " + e.getMessage());
        }
    }

    /** Clients of WildFly spell one name in several ways. */
    private static String plain(String name) {
        return name.replaceFirst("^(java:)?/?(jboss/exported/)?", "");
    }

    @Override
    public Object lookup(String relative) throws NamingException {
        String name = prefix + plain(relative);
        Object found = names.get(name);
        if (found != null) {
            return found;
        }
        if (name.matches("dynamic(Queues|Topics)/.+")) {
            return destination(name.startsWith("dynamicTopics"), name.substring(name.indexOf('/') + 1), name);
        }
        String path = name.isEmpty() || name.endsWith("/") ? name : name + "/";
        if (path.matches("(dynamic(Queues|Topics)/)?") || names.keySet().stream().anyMatch(one -> one.startsWith(path))) {
            return new ConfiguredNames(environment, names, path);
        }
        // a name that was guessed could be that of a queue which nobody reads
        throw new NameNotFoundException(name + " is not declared. " + remedy(name) + ". Declared are " + names.keySet());
    }

    private static String remedy(String name) {
        if (name.contains("XA") && name.contains("Factory")) {
            return "Lockstep has no XAConnectionFactory";
        }
        return "Add to the JNDI properties " + (name.contains("Factory") ? "connectionFactory." + name + "=http://<host>:6632"
            : "queue." + name + "=<the name of the queue>, or topic." + name + "=<the name of the topic>");
    }

    @Override
    public Object lookup(Name name) throws NamingException {
        return lookup(name.toString());
    }

    @Override
    public Hashtable<?, ?> getEnvironment() {
        return new Hashtable<>(environment);
    }

    @Override
    protected Context getDefaultInitCtx() throws NamingException {
        throw new OperationNotSupportedException("Lockstep's JNDI only looks up what its properties declare");
    }

    @Override
    protected Context getURLOrDefaultInitCtx(String name) throws NamingException {
        return getDefaultInitCtx();
    }

    @Override
    protected Context getURLOrDefaultInitCtx(Name name) throws NamingException {
        return getDefaultInitCtx();
    }
}
