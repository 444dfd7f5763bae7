package dev.lockstep.spring.internal.observation;

import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Finds out, at the first use, who traces the application: Micrometer Tracing, or else OpenTelemetry by itself, or nobody. */
@NullMarked
public final class Telemetry {
    private final SingletonSupplier<Setup> setup;

    private record Setup(ObservationRegistry registry, Supplier<@Nullable String> traceparent) {
    }

    public Telemetry(BeanFactory beans) {
        setup = SingletonSupplier.of(() -> find(beans));
    }

    /** For the {@link Observations}. */
    public ObservationRegistry registry() {
        return setup.obtain().registry();
    }

    /** The {@code traceparent} of the current span, for pushes over HTTP. */
    public @Nullable String traceparent() {
        return setup.obtain().traceparent().get();
    }

    private static Setup find(BeanFactory beans) {
        ObservationRegistry registry = beans.getBeanProvider(ObservationRegistry.class).getIfUnique(() -> ObservationRegistry.NOOP);
        Supplier<@Nullable String> bridged = isPresent("io.micrometer.tracing.Tracer") ? MicrometerTrace.find(beans) : null;
        if (bridged != null) {
            return new Setup(registry, bridged);
        }
        OpenTelemetrySpans spans = isPresent("io.opentelemetry.api.OpenTelemetry") ? OpenTelemetrySpans.find(beans) : null;
        if (spans == null) {
            return new Setup(registry, () -> null);
        }
        ObservationRegistry used = registry.isNoop() ? ObservationRegistry.create() : registry;
        used.observationConfig().observationHandler(spans);
        return new Setup(used, OpenTelemetrySpans::traceparent);
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, Telemetry.class.getClassLoader());
    }

    private record MicrometerTrace(Tracer tracer) implements Supplier<@Nullable String> {
        private static final int TRACE_ID_LENGTH = 32;

        static @Nullable Supplier<@Nullable String> find(BeanFactory beans) {
            Tracer tracer = beans.getBeanProvider(Tracer.class).getIfUnique(() -> Tracer.NOOP);
            return tracer.equals(Tracer.NOOP) ? null : new MicrometerTrace(tracer);
        }

        @Override
        public @Nullable String get() {
            Span span = tracer.currentSpan();
            if (span == null || span.context().traceId().isEmpty()) {
                return null;
            }
            TraceContext context = span.context();
            return "00-" + "0".repeat(Math.max(0, TRACE_ID_LENGTH - context.traceId().length())) + context.traceId() + "-"
                + context.spanId() + (Boolean.TRUE.equals(context.sampled()) ? "-01" : "-00");
        }
    }
}
