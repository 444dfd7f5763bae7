package dev.lockstep.spring;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.Message;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Pushes and calls of listeners as observations, named by OpenTelemetry's conventions for messaging. Spring itself brings their API. They
 * cost next to nothing unless the application has a registry.
 */
@NullMarked
final class Observations {
    static final String QUEUE = "messaging.destination.name";
    static final String PARTITION = "messaging.destination.partition.id";
    static final String GROUP = "messaging.consumer.group.name";
    static final String MESSAGE = "messaging.message.id";
    static final String ERROR = "error.type";
    /** The meters of a name must all have the same tags. */
    private static final String NONE = "none";
    private static final String TRACEPARENT = "traceparent";

    private Observations() {
    }

    static Supplier<ObservationRegistry> registry(ObjectProvider<ObservationRegistry> beans) {
        return SingletonSupplier.of(() -> beans.getIfUnique(() -> ObservationRegistry.NOOP))::obtain;
    }

    /** Runs a push or sets a timer, and gives it the {@code traceparent} of its span, if it has one. */
    static boolean send(ObservationRegistry registry, String queue, @Nullable String partition, Predicate<@Nullable String> push) {
        if (registry.isNoop()) {
            return push.test(null);
        }
        Map<String, String> carrier = new HashMap<>();
        SenderContext<Map<String, String>> context = new SenderContext<>((same, name, value) -> carrier.put(name, value), Kind.PRODUCER);
        context.setCarrier(carrier);
        Observation observation = create("messaging.client.operation.duration", "send", queue, context, registry)
            .highCardinalityKeyValue(PARTITION, Objects.toString(partition, Push.DEFAULT_PARTITION));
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
    static Observation process(ObservationRegistry registry, String group, List<ReceivedMessage> messages) {
        if (registry.isNoop()) {
            return Observation.NOOP;
        }
        Message first = messages.get(0).message();
        ReceiverContext<Message> context =
            new ReceiverContext<>((message, name) -> name.equals(TRACEPARENT) ? message.traceparent() : null, Kind.CONSUMER);
        context.setCarrier(first);
        Observation observation = create("messaging.process.duration", "process", first.queue(), context, registry)
            .lowCardinalityKeyValue(GROUP, group.isEmpty() ? NONE : group);
        if (messages.size() > 1) {
            return observation.highCardinalityKeyValue("messaging.batch.message_count", Integer.toString(messages.size())).start();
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

    /** The {@code traceparent} of the current span, for pushes over HTTP. */
    static Supplier<@Nullable String> currentTrace(BeanFactory beans) {
        return ClassUtils.isPresent("io.micrometer.tracing.Tracer", Observations.class.getClassLoader()) ? new CurrentTrace(beans)
            : () -> null;
    }

    private static final class CurrentTrace implements Supplier<@Nullable String> {
        private static final int TRACE_ID_LENGTH = 32;

        private final SingletonSupplier<Tracer> tracer;

        CurrentTrace(BeanFactory beans) {
            tracer = SingletonSupplier.of(() -> beans.getBeanProvider(Tracer.class).getIfUnique(() -> Tracer.NOOP));
        }

        @Override
        public @Nullable String get() {
            Span span = tracer.obtain().currentSpan();
            if (span == null || span.context().traceId().isEmpty()) {
                return null;
            }
            TraceContext context = span.context();
            return "00-" + "0".repeat(Math.max(0, TRACE_ID_LENGTH - context.traceId().length())) + context.traceId() + "-"
                + context.spanId() + (Boolean.TRUE.equals(context.sampled()) ? "-01" : "-00");
        }
    }
}
