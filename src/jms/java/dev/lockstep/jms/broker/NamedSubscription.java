package dev.lockstep.jms.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.jms.message.JmsDestination;
import dev.lockstep.jms.message.MessageSelector;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Step;
import dev.lockstep.step.Typos;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A durable or shared subscription. Its messages are those of a group. A key says on which topic that is, what it selects, and who
 * consumes it; each consumer also has a key of its own, which expires after a crash.
 */
@NullMarked
public final class NamedSubscription {
    static final int MAX_NAME_BYTES = 200;

    private static final String CONSUMERS = "jms.consumers";
    /** The suffix of the pseudo-consumer that marks a subscription as being deleted. */
    private static final String DELETES = "-deletes";
    private static final int KEYS_PER_STEP = 256;

    private final Provider provider;
    private final boolean durable;
    private final String namespace;
    private final String name;
    private final String consumer = UUID.randomUUID().toString();

    /** @param version 0 if there is no such subscription */
    private record Stored(long version, JsonNode definition, String group, List<String> consumers) {
        String queue() {
            return definition.path("queue").asText();
        }
    }

    public NamedSubscription(Provider provider, @Nullable String clientId, @Nullable String name, boolean durable) throws JMSException {
        this.provider = provider;
        this.durable = durable;
        this.namespace = durable ? "jms.durable" : "jms.shared";
        this.name = Stream.of(clientId, name).filter(Objects::nonNull).map(part -> part.replace("%", "%25").replace(":", "%3A"))
            .collect(Collectors.joining(":"));
        if (name == null || name.isBlank() || this.name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES || this.name.chars()
                .anyMatch(Character::isISOControl)) {
            throw new InvalidDestinationException("the subscription '" + name + "' needs a name, which with its client id has at most "
                + MAX_NAME_BYTES + " bytes and no control characters");
        }
        Typos.checkName("client id", clientId);
        Typos.checkName("subscription", name);
    }

    /** Becomes a consumer. A subscription without consumers that was defined otherwise is replaced, and loses its messages. */
    public Source join(JmsDestination topic, MessageSelector selector, boolean shared, boolean noLocal, ExceptionListener failures)
            throws JMSException {
        if (durable && topic.isTemporary()) {
            throw new InvalidDestinationException("a temporary topic has no durable subscriptions");
        }
        provider.tasks().awaitOverdue();
        provider.require(topic);
        JsonNode definition = JsonNodeFactory.instance.objectNode().put("queue", topic.queue()).put("selector", selector.text())
            .put("shared", shared).put("noLocal", noLocal);
        KeepAlive alive = KeepAlive.key(provider, CONSUMERS, consumer, failures).orElseThrow();
        try {
            String group = enter(definition);
            provider.open(topic, group, durable ? 0 : Provider.LIFETIME_SECONDS);
            Runnable stop = provider.renew(() -> stay(topic, definition, group), failures);
            KeepAlive member = new KeepAlive(() -> {
                stop.run();
                provider.forget(topic, group);
                alive.release();
                endIfUnused(group);
            });
            return new Source(topic, group, selector, durable ? member : KeepAlive.nothing(), durable ? KeepAlive.nothing() : member);
        } catch (JMSException e) {
            alive.release();
            throw e;
        }
    }

    private String enter(JsonNode definition) throws JMSException {
        while (true) {
            Stored stored = read();
            boolean isUsed = !stored.consumers().isEmpty();
            boolean differs = stored.version() != 0 && !stored.definition().equals(definition);
            if (differs && (isUsed || !stored.definition().path("shared").equals(definition.path("shared")))) {
                throw new JMSException("the subscription " + name + (isUsed ? " is in use as " : " exists as ") + stored.definition());
            }
            if (isUsed && !definition.path("shared").asBoolean()) {
                throw new IllegalStateException("the subscription " + name + " is not shared, and has a consumer");
            }
            if (differs && durable) {
                if (delete(stored)) {
                    Provider.LOG.log(System.Logger.Level.WARNING, "The subscription {0} has another topic or selector now, and begins anew",
                        name);
                }
                continue;
            }
            String group = durable ? name : isUsed ? stored.group() : Source.newGroup();
            if (write(stored, definition, group)) {
                return group;
            }
        }
    }

    private void stay(JmsDestination topic, JsonNode definition, String group) throws JMSException {
        Stored stored = read();
        boolean isOurs = stored.version() == 0 || stored.group().equals(group) && stored.definition().equals(definition);
        if (isOurs && !(durable && stored.consumers().contains(consumer))) {
            write(stored, definition, group);
        }
        if (!durable) {
            KeepAlive.renew(provider, topic, group);
        }
        if (!isOurs) {
            throw new JMSException("the subscription " + name + " was replaced while this consumer was away");
        }
    }

    private void endIfUnused(String group) throws JMSException {
        if (!durable) {
            Stored stored = read();
            if (stored.group().equals(group) && stored.consumers().isEmpty() && applies(KeyOperation.delete(namespace, name)
                    .expect(stored.version()))) {
                provider.run(queues -> queues.close(stored.queue(), group));
            }
        }
    }

    /** Deletes a durable subscription with its messages. */
    public void unsubscribe() throws JMSException {
        provider.tasks().awaitOverdue();
        Stored stored = read();
        if (stored.version() == 0) {
            throw new InvalidDestinationException("there is no durable subscription " + name);
        }
        if (!stored.consumers().isEmpty() || !delete(stored)) {
            throw new IllegalStateException("the subscription " + name + " has a consumer");
        }
    }

    /** Marks it first, so that nobody joins a group that is about to go. False if somebody has joined since it was read. */
    private boolean delete(Stored stored) throws JMSException {
        KeepAlive alive = KeepAlive.key(provider, CONSUMERS, consumer + DELETES, failure -> { }).orElseThrow();
        try {
            if (!write(stored, stored.definition(), stored.group(), consumer + DELETES)) {
                return false;
            }
            provider.run(queues -> queues.deleteGroup(stored.queue(), stored.group()));
            return applies(KeyOperation.delete(namespace, name));
        } finally {
            alive.release();
        }
    }

    /** Reads the subscription, leaving out consumers whose key has expired. */
    private Stored read() throws JMSException {
        Optional<KeyResult.Entry> entry = found(KeyOperation.get(namespace, name)).stream().findFirst();
        JsonNode value = entry.map(one -> one.value().tree()).orElseGet(JsonNodeFactory.instance::objectNode);
        List<String> listed = new ArrayList<>();
        value.path("consumers").forEach(id -> listed.add(id.asText()));
        List<String> alive = new ArrayList<>();
        for (List<String> some : listed.stream().gather(Gatherers.windowFixed(KEYS_PER_STEP)).toList()) {
            found(KeyOperation.getMany(CONSUMERS, some)).forEach(key -> alive.add(key.key()));
        }
        if (alive.stream().anyMatch(id -> id.endsWith(DELETES))) {
            throw new IllegalStateException("the subscription " + name + " is being deleted");
        }
        return new Stored(entry.map(KeyResult.Entry::version).orElse(0L), value.path("definition"), value.path("group").asText(), alive);
    }

    /** Adds this consumer. False if another one has written since. */
    private boolean write(Stored stored, JsonNode definition, String group) throws JMSException {
        return write(stored, definition, group, consumer);
    }

    private boolean write(Stored stored, JsonNode definition, String group, String added) throws JMSException {
        ObjectNode value = JsonNodeFactory.instance.objectNode().put("group", group).set("definition", definition);
        Stream.concat(stored.consumers().stream(), Stream.of(added)).distinct().forEach(value.putArray("consumers")::add);
        Expiry expiry = durable ? Expiry.NEVER : Expiry.after(Duration.ofSeconds(Provider.LIFETIME_SECONDS));
        return applies(KeyOperation.put(namespace, name, new Json(value.toString()), expiry).expect(stored.version()));
    }

    private List<KeyResult.Entry> found(KeyOperation read) throws JMSException {
        return provider.commit(new Step().key(read)).read(0).found();
    }

    private boolean applies(KeyOperation write) throws JMSException {
        return provider.commit(new Step().key(write)).written(0).applied();
    }
}
