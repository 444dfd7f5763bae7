package dev.lockstep.jms.adapter;

import dev.lockstep.internal.AckWindow;
import dev.lockstep.jms.broker.Milliseconds;
import dev.lockstep.jms.broker.NamedSubscription;
import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Source;
import dev.lockstep.jms.context.JmsFactory;
import dev.lockstep.jms.message.Destinations;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.jms.message.JmsDestination;
import dev.lockstep.jms.message.MessageSelector;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ResourceAdapter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The activation properties of a message-driven bean: the standard ones, and those of Artemis that have a meaning here. */
@NullMarked
public class BeanOptions implements ActivationSpec {
    static final int DEFAULT_SESSIONS = 4;

    /** How the first activation ended. The server brings these options again for each later one. */
    volatile boolean deployed;
    volatile boolean refused;

    private final Map<String, Object> handler = new HashMap<>();
    private @Nullable ResourceAdapter adapter;
    private @Nullable String lookup;
    private @Nullable String name;
    private @Nullable String type;
    private @Nullable String selector;
    private @Nullable String subscription;
    private @Nullable String clientId;
    private @Nullable String factory;
    private @Nullable String fault;
    private boolean usesJndi = true;
    private boolean durable;
    private boolean shared;
    private boolean acceptsDuplicates;
    private int poolSize = Integer.MAX_VALUE;

    public void setDestinationLookup(String value) {
        lookup = value;
    }

    /** A JNDI name, or else the name of the destination. */
    public void setDestination(String value) {
        name = value;
    }

    public void setUseJNDI(String value) {
        usesJndi = oneOf("useJNDI", value, "true", "false").equals("true");
    }

    public void setDestinationType(String value) {
        type = oneOf("destinationType", value.replaceFirst("^(jakarta|javax)\\.jms\\.", ""), "Queue", "Topic");
    }

    public void setMessageSelector(String value) {
        selector = read("messageSelector", value, text -> Failures.get(() -> MessageSelector.of(text))).text();
    }

    /** It has no effect in a container's transaction. */
    public void setAcknowledgeMode(String value) {
        acceptsDuplicates = oneOf("acknowledgeMode", value.replace('_', '-'), "Auto-acknowledge", "Dups-ok-acknowledge")
            .equals("Dups-ok-acknowledge");
    }

    public void setSubscriptionDurability(String value) {
        durable = oneOf("subscriptionDurability", value, "Durable", "NonDurable").equals("Durable");
    }

    public void setSubscriptionName(String value) {
        subscription = value;
    }

    public void setShareSubscriptions(String value) {
        shared = oneOf("shareSubscriptions", value, "true", "false").equals("true");
    }

    public void setClientId(String value) {
        clientId = value;
    }

    /** As Artemis spells it. */
    public void setClientID(String value) {
        clientId = value;
    }

    public void setConnectionFactoryLookup(String value) {
        factory = value;
    }

    public void setMaxSession(String value) {
        handler.put("concurrency", read("maxSession", value, Integer::valueOf));
    }

    public void setTransactionTimeout(String seconds) {
        handler.put("timeoutSeconds", read("transactionTimeout", seconds, Integer::valueOf));
    }

    public void setMessagesPerTransaction(String value) {
        handler.put("messagesPerTransaction", read("messagesPerTransaction", value, Integer::valueOf));
    }

    public void setRedeliveryDelay(String millis) {
        handler.put("delayMillis", delay("redeliveryDelay", millis));
    }

    public void setMaxRedeliveryDelay(String millis) {
        handler.put("maxDelayMillis", delay("maxRedeliveryDelay", millis));
    }

    public void setRedeliveryMultiplier(String value) {
        handler.put("multiplier", read("redeliveryMultiplier", value, Double::valueOf));
    }

    /** Refused, like the next three. The server would only warn of it, and the bean would read a queue that nobody sends to. */
    public void setConnectionParameters(String value) {
        refuseOtherBroker("connectionParameters");
    }

    public void setConnectorClassName(String value) {
        refuseOtherBroker("connectorClassName");
    }

    public void setDiscoveryAddress(String value) {
        refuseOtherBroker("discoveryAddress");
    }

    public void setJndiParams(String value) {
        refuseOtherBroker("jndiParams");
    }

    private void refuseOtherBroker(String property) {
        fault = "the activation property " + property + " is wrong: Lockstep connects to no other broker. Remove it, or give the bean"
            + " the resource adapter of that broker";
    }

    private long delay(String property, String value) {
        return read(property, value, text -> Milliseconds.parse("The activation property " + property, text));
    }

    private String oneOf(String property, String value, String... allowed) {
        return read(property, value, text -> Stream.of(allowed).filter(text::equalsIgnoreCase).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("it is " + String.join(" or ", allowed) + ", not " + text)));
    }

    /** All setters take text, because Payara finds no others without a getter. A fault is kept in case the server only logs it. */
    private <T> T read(String property, String value, Function<String, T> parser) {
        try {
            return parser.apply(value.strip());
        } catch (IllegalArgumentException | JMSRuntimeException e) {
            fault = "the activation property " + property + " is wrong: " + e.getMessage();
            throw new IllegalArgumentException(fault, e);
        }
    }

    /**
     * Adds what only Payara knows. Activation properties take precedence, as with OpenMQ. A name without a namespace may be in the
     * component's.
     */
    void applyDefaultsOf(PayaraBean bean) {
        poolSize = bean.poolSize();
        if (lookup == null && name == null && !bean.destination().isEmpty()) {
            lookup = Stream.of(bean.destination(), "java:comp/env/" + bean.destination()).filter(one -> find(one).isPresent()).findFirst()
                .orElse(bean.destination());
        }
    }

    boolean hasMaxSession() {
        return handler.containsKey("concurrency");
    }

    /** By their names in {@code QueueHandler} and {@code Retry}. A message that finds no bean in the pool would lose its place. */
    Map<String, Object> ofHandler(int usualConcurrency, boolean isTransacted) {
        Map<String, Object> all = new HashMap<>(handler);
        all.put("concurrency", Math.min((Integer) all.getOrDefault("concurrency", usualConcurrency), poolSize));
        if (acceptsDuplicates && !isTransacted) {
            all.put("messagesPerAck", AckWindow.MAX_JOBS);
        }
        return all;
    }

    /** A refusal of these options, with the names of the activation properties. */
    static String reworded(String refusal) {
        return refusal.replace("concurrency must", "maxSession must").replace("timeoutSeconds must", "transactionTimeout must")
            .replace("the multiplier must", "redeliveryMultiplier must")
            .replace("the concurrency of the handlers", "maxSession. Each other bean that cannot start needs its maxSession on top")
            // unlike a sender, a bean waits for Lockstep
            .replaceFirst("^(Lockstep has not started yet)\\..*", "$1");
    }

    /** Looks up what the properties name. */
    JmsDestination resolve() throws JMSException {
        if (factory != null && find(factory).filter(JmsFactory.class::isInstance).isEmpty()) {
            throw new JMSException("connectionFactoryLookup: " + factory + " is no connection factory of Lockstep");
        }
        JmsDestination destination = destination();
        if (type != null && type.equals("Topic") != destination.isTopic()) {
            throw new InvalidDestinationException("the destination " + destination + " is no " + type);
        }
        return destination;
    }

    /** Opens the queue or the subscription. All nodes share a durable one. */
    Source open(Provider provider, JmsDestination destination, Class<?> bean, ExceptionListener failures) throws JMSException {
        MessageSelector selected = MessageSelector.of(selector);
        Source source = destination.isTopic() && (durable || shared)
            ? new NamedSubscription(provider, clientId, Objects.requireNonNullElse(subscription, bean.getName()), durable)
                .join(destination, selected, true, false, failures)
            : Source.of(provider, destination, selected, failures);
        return source.joined(provider, false);
    }

    private JmsDestination destination() throws JMSException {
        String given = lookup != null ? lookup : Objects.requireNonNullElse(name, "");
        boolean looksUp = lookup != null || usesJndi && !given.isEmpty();
        if (looksUp && find(given).orElse(null) instanceof Destination found) {
            return Destinations.of(found);
        }
        if (lookup != null || looksUp && (given.contains("/") || given.startsWith("java:"))) {
            throw new InvalidDestinationException("no destination has the JNDI name " + given + ". To define it, add"
                + " @JMSDestinationDefinition(name = \"%s\", interfaceName = \"jakarta.jms.%s\", destinationName = \"%s\") to the bean"
                    .formatted(given.replaceFirst("^(?!java:)/?", "java:/"), Objects.requireNonNullElse(type, durable ? "Topic" : "Queue"),
                        given.replaceFirst(".*[/:]", ""))
                + (type == null && !durable ? ". For a topic, write jakarta.jms.Topic instead" : ""));
        }
        return "Topic".equals(type) ? Destinations.topic(given) : Destinations.queue(given);
    }

    @SuppressWarnings("BanJNDI")
    private static Optional<Object> find(String jndiName) {
        try {
            return Optional.ofNullable(InitialContext.doLookup(jndiName));
        } catch (NamingException missing) {
            return Optional.empty();
        }
    }

    @Override
    public void validate() {
        // left to the activation, which knows when an exception would end the boot of the server
    }

    void requireValid() throws InvalidPropertyException {
        if (fault != null) {
            throw new InvalidPropertyException(fault);
        }
        if (lookup == null && name == null) {
            throw new InvalidPropertyException("a message-driven bean needs destinationLookup or destination");
        }
    }

    @Override
    public @Nullable ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter value) {
        adapter = value;
    }
}
