package dev.lockstep.spring.internal.observation;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** Makes spans of the starter's {@link Observations}, each of which stops in the thread that has started it. */
@NullMarked
record OpenTelemetrySpans(Tracer tracer) implements ObservationHandler<Observation.Context> {
    private static final String AGENT = "io.opentelemetry.javaagent.OpenTelemetryAgent";

    private record Open(Span span, Scope scope) {
    }

    /** Without the agent, asking for the global instance would keep the application from setting it later. */
    static @Nullable OpenTelemetrySpans find(BeanFactory beans) {
        OpenTelemetry telemetry = ClassUtils.isPresent(AGENT, ClassLoader.getSystemClassLoader()) ? GlobalOpenTelemetry.get()
            : beans.getBeanProvider(OpenTelemetry.class).getIfUnique();
        return telemetry == null ? null : new OpenTelemetrySpans(telemetry.getTracer("dev.lockstep.spring"));
    }

    /** Of the current span, or null. */
    static @Nullable String traceparent() {
        Map<String, String> fields = new HashMap<>();
        W3CTraceContextPropagator.getInstance().inject(Context.current(), fields, (_, name, value) -> fields.put(name, value));
        return fields.get(Observations.TRACEPARENT);
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof Observations.Sending || context instanceof Observations.Processing;
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // onStop closes the scope
    public void onStart(Observation.Context context) {
        Context parent = context instanceof Observations.Processing call
            ? W3CTraceContextPropagator.getInstance().extract(Context.root(), call, new Fields()) : Context.current();
        Span span = tracer.spanBuilder(Objects.toString(context.getContextualName())).setParent(parent)
            .setSpanKind(context instanceof Observations.Sending ? SpanKind.PRODUCER : SpanKind.CONSUMER).startSpan();
        context.put(Open.class, new Open(span, parent.with(span).makeCurrent()));
        if (context instanceof Observations.Sending push) {
            W3CTraceContextPropagator.getInstance().inject(Context.current(), push.getCarrier(), push.getSetter()::set);
        }
    }

    @Override
    public void onStop(Observation.Context context) {
        Open open = context.getRequired(Open.class);
        open.scope().close();
        context.getAllKeyValues().stream().filter(tag -> !tag.getValue().equals(Observations.NONE))
            .forEach(tag -> open.span().setAttribute(tag.getKey(), tag.getValue()));
        if (context.getError() != null) {
            open.span().recordException(context.getError()).setStatus(StatusCode.ERROR);
        }
        open.span().end();
    }

    private static final class Fields implements TextMapGetter<Observations.Processing> {
        @Override
        public Iterable<String> keys(Observations.Processing call) {
            return List.of(Observations.TRACEPARENT);
        }

        @Override
        public @Nullable String get(Observations.@Nullable Processing call, String name) {
            return call == null ? null : call.getGetter().get(call.getCarrier(), name);
        }
    }
}
