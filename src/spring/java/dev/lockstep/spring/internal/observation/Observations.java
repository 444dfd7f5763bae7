package dev.lockstep.spring.internal.observation;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.Message;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Pushes and calls of listeners as observations, named by OpenTelemetry's conventions for messaging. Spring itself brings their API. They
 * cost next to nothing unless the application has a registry.
 */
@NullMarked
public final class Observations {
    public static final String QUEUE = "messaging.destination.name";
    public static final String PARTITION = "messaging.destination.partition.id";
    public static final String GROUP = "messaging.consumer.group.name";
    public static final String MESSAGE = "messaging.message.id";
    public static final String ERROR = "error.type";
    /** The meters of a name must all have the same tags. */
    static final String NONE = "none";
    static final String TRACEPARENT = "traceparent";
    private static final String BATCH_SIZE = "messaging.batch.message_count";

    private Observations() {
    }

    /** Its carrier receives the fields of the trace context. */
    static final class Sending extends SenderContext<Map<String, String>> {
        Sending(Map<String, String> carrier) {
            super((_, name, value) -> carrier.put(name, value), Kind.PRODUCER);
            setCarrier(carrier);
        }
    }

    public static final class Processing extends ReceiverContext<Message> {
        Processing(Message first) {
            super((message, name) -> name.equals(TRACEPARENT) ? traceparentOf(message) : null, Kind.CONSUMER);
            setCarrier(first);
        }
    }

    /** A {@code JmsTemplate} sends its trace as a property. */
    public static @Nullable String traceparentOf(Message message) {
        return message.traceparent() != null ? message.traceparent() : message.headers().get(TRACEPARENT);
    }

    /** Runs a push or sets a timer, and gives it the {@code traceparent} of its span, if it has one. */
    public static boolean send(ObservationRegistry registry, String queue, @Nullable String partition, Predicate<@Nullable String> push) {
        return observeSend(registry, queue, KeyValue.of(PARTITION, Objects.toString(partition, Push.DEFAULT_PARTITION)), push);
    }

    /** Runs the pushes of a list in one span. */
    public static void sendAll(ObservationRegistry registry, String queue, int count, Consumer<@Nullable String> pushes) {
        observeSend(registry, queue, KeyValue.of(BATCH_SIZE, Integer.toString(count)), traceparent -> {
            pushes.accept(traceparent);
            return true;
        });
    }

    private static boolean observeSend(ObservationRegistry registry, String queue, KeyValue detail, Predicate<@Nullable String> push) {
        if (registry.isNoop()) {
            return push.test(null);
        }
        Map<String, String> carrier = new HashMap<>();
        Observation observation = create("messaging.client.operation.duration", "send", queue, new Sending(carrier), registry)
            .highCardinalityKeyValue(detail);
        return Boolean.TRUE.equals(observation.observe(() -> {
            try {
                return push.test(carrier.get(TRACEPARENT));
            } catch (RuntimeException e) {
                observation.lowCardinalityKeyValue(ERROR, e.getClass().getName());
                throw e;
            }
        }));
    }

    /** Starts the observation of a call, in the trace of its first message. */
    public static Observation process(ObservationRegistry registry, String group, List<ReceivedMessage> messages) {
        if (registry.isNoop()) {
            return Observation.NOOP;
        }
        Message first = messages.getFirst().message();
        Observation observation = create("messaging.process.duration", "process", first.queue(), new Processing(first), registry)
            .lowCardinalityKeyValue(GROUP, group.isEmpty() ? NONE : group);
        if (messages.size() > 1) {
            return observation.highCardinalityKeyValue(BATCH_SIZE, Integer.toString(messages.size())).start();
        }
        return observation.highCardinalityKeyValue(MESSAGE, first.id().toString()).highCardinalityKeyValue(PARTITION, first.partition())
            .start();
    }

    private static Observation create(String name, String operation, String queue, Observation.Context context,
                                      ObservationRegistry registry) {
        return Observation.createNotStarted(name, () -> context, registry).contextualName(operation + " " + queue)
            .lowCardinalityKeyValue("messaging.system", "lockstep").lowCardinalityKeyValue("messaging.operation.name", operation)
            .lowCardinalityKeyValue("messaging.operation.type", operation).lowCardinalityKeyValue(QUEUE, queue)
            .lowCardinalityKeyValue(ERROR, NONE);
    }
}
