package dev.lockstep.platform.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.TraceStateBuilder;
import java.util.function.Supplier;

/**
 * Links the span of a call to the traces of the messages that it delivers. Tracing is a subsystem of the server and off by default;
 * without it the links do nothing.
 */
@FunctionalInterface
public interface SpanLinks {
    /** Adds the trace of one message. */
    void link(TraceContext origin);

    /** Says what the call does with messages. That is worked out only if the span is recorded. */
    default void describe(Supplier<MessagingCall> call) {
    }

    /** Returns the links of the call on this thread. Other threads may use them later. */
    static SpanLinks ofThisCall() {
        return Server.LINKS.get();
    }

    /** Finds out once whether the server has the tracing API. */
    final class Server {
        private static final Supplier<SpanLinks> LINKS = find();

        private Server() {
        }

        private static Supplier<SpanLinks> find() {
            if (ThreadTrace.hasApi()) {
                return Traced::ofThisThread;
            }
            return () -> origin -> { };
        }
    }

    /** Links of a real span. The JVM loads this class only if the server has the tracing API. */
    record Traced(Span span) implements SpanLinks {
        private static final int TRACE_ID = 3;
        private static final int SPAN_ID = 36;
        private static final int FLAGS = 53;
        private static final int END = 55;

        static SpanLinks ofThisThread() {
            return new Traced(Span.current());
        }

        @Override
        public void link(TraceContext origin) {
            String parent = origin.traceparent();
            span.addLink(SpanContext.createFromRemoteParent(parent.substring(TRACE_ID, SPAN_ID - 1), parent.substring(SPAN_ID, FLAGS - 1),
                TraceFlags.fromHex(parent.substring(FLAGS, END), 0), state(origin.tracestate())));
        }

        @Override
        public void describe(Supplier<MessagingCall> call) {
            if (span.isRecording()) {
                MessagingCall described = call.get();
                described.attributes().forEach(span::setAttribute);
                span.setAttribute("messaging.batch.message_count", described.messages());
            }
        }

        /** Ignores malformed members. */
        private static TraceState state(String tracestate) {
            TraceStateBuilder state = TraceState.builder();
            for (String member : tracestate == null ? new String[0] : tracestate.split(",")) {
                int equals = member.indexOf('=');
                if (equals > 0) {
                    state.put(member.substring(0, equals).strip(), member.substring(equals + 1).strip());
                }
            }
            return state.build();
        }
    }
}
