package dev.lockstep.spring.internal.listener;

import dev.lockstep.client.ConsumerObserver;
import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.Transactor;
import dev.lockstep.internal.Causes;
import dev.lockstep.spring.DeadLetterEvent;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.internal.observation.Observations;
import dev.lockstep.step.LoggedFailure;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Mdc;
import dev.lockstep.worker.spi.Message;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.util.ClassUtils;

/** Shows the calls of a listener in traces, metrics and the MDC, slow calls in the log, and dead letters in the log and as events. */
@NullMarked
public final class ListenerObserver implements ConsumerObserver {
    private static final Log LOG = LogFactory.getLog(LockstepListener.class);
    private static final boolean HAS_MDC = ClassUtils.isPresent("org.slf4j.MDC", ListenerObserver.class.getClassLoader());
    /** Where Micrometer Tracing puts it, and Spring Boot's log lines look for it. */
    private static final String TRACE_ID = "traceId";
    private static final Pattern TRACEPARENT = Pattern.compile("[0-9a-f]{2}-([0-9a-f]{32})-.*");
    private static final ThreadLocal<@Nullable Call> LAST_CALL = new ThreadLocal<>();

    private final String listener;
    private final String group;
    private final Predicate<List<Message>> fitOneCall;
    private final Supplier<ObservationRegistry> observations;
    private final ApplicationEventPublisher events;
    private final int transactionSeconds;

    /** It stays open until it is repeated or its transaction ends, so that the commit and its actions belong to it. */
    private static final class Call {
        private final Observation observation;
        private final Observation.Scope scope;
        private boolean hasOutcome;

        Call(Observation observation) {
            this.observation = observation;
            this.scope = observation.openScope();
        }
    }

    /** @param transactionSeconds the timeout of its {@code @Transactional}; negative without one */
    public ListenerObserver(String listener, String group, Predicate<List<Message>> fitOneCall, Supplier<ObservationRegistry> observations,
                     ApplicationEventPublisher events, int transactionSeconds) {
        this.listener = listener;
        this.group = group;
        this.fitOneCall = fitOneCall;
        this.observations = observations;
        this.events = events;
        this.transactionSeconds = transactionSeconds;
    }

    /** A transactional listener must use these transactions, which end the observation of their last call. */
    public Transactor around(Transactor transactions) {
        return work -> {
            try {
                transactions.transact(work);
                endCall(null);
            } catch (Throwable failure) {
                endCall(failure);
                throw failure;
            }
        };
    }

    @Override
    public <T> T aroundCall(List<ReceivedMessage> messages, Callable<T> handler) throws Exception {
        endCall(null);
        if (messages.size() > 1 && !fitOneCall.test(messages.stream().map(ReceivedMessage::message).toList())) {
            // the listener is not called for this batch
            return handler.call();
        }
        Call call = new Call(Observations.process(observations.get(), group, messages));
        LAST_CALL.set(call);
        fillMdc(messages.getFirst().message());
        try {
            T result = handler.call();
            if (result instanceof HandlerResult chosen) {
                recordResult(chosen);
            } else {
                // a regular listener's step: no commit follows
                endCall(null);
            }
            return result;
        } catch (Throwable failure) {
            endCall(failure);
            throw failure;
        }
    }

    /** Tags the current call if its result is not a success. */
    static void recordResult(HandlerResult result) {
        Call call = LAST_CALL.get();
        if (call != null && result.kind() != HandlerResult.Kind.COMPLETED) {
            call.observation.lowCardinalityKeyValue(Observations.ERROR, String.valueOf(result.kind()).toLowerCase(Locale.ROOT));
            call.hasOutcome = true;
        }
    }

    private static void endCall(@Nullable Throwable failure) {
        Call call = LAST_CALL.get();
        if (call == null) {
            return;
        }
        LAST_CALL.remove();
        if (failure != null && !call.hasOutcome) {
            call.observation.lowCardinalityKeyValue(Observations.ERROR, failure.getClass().getName()).error(failure);
        }
        clearMdc();
        call.scope.close();
        call.observation.stop();
    }

    @Override
    public Duration slowCallThreshold() {
        return transactionSeconds > 0 ? Duration.ofSeconds(transactionSeconds) : ConsumerObserver.super.slowCallThreshold();
    }

    @Override
    public void onSlowCall(List<ReceivedMessage> messages, Duration age, Throwable stack) {
        Message message = messages.getFirst().message();
        LOG.warn(oneLine("The listener " + listener + " has been running for " + age.toSeconds() + " s with message " + message.id()
            + " (transactionId " + message.transactionId() + ") of the queue " + message.queue()), stack);
    }

    /** The client's own log may be gone by now: the JVM resets {@code java.util.logging} when its shutdown begins. */
    @Override
    public void onInterrupt(List<ReceivedMessage> messages) {
        LOG.warn(oneLine("The shutdown has interrupted the listener " + listener + " with message " + messages.getFirst().message().id()
            + " of the queue " + messages.getFirst().message().queue() + ", which is redelivered"));
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\p{Cntrl}\\v]+", " ");
    }

    @Override
    public void onDeadLetter(ReceivedMessage received, String reason, @Nullable Throwable cause) {
        Message message = received.message();
        Throwable logged = LoggedFailure.withoutPayload(cause);
        Throwable root = Causes.of(cause).skip(1).reduce((outer, inner) -> inner).orElse(null);
        String line = "Dead letter: the listener " + listener + " gave up message " + message.id() + " (transactionId "
            + message.transactionId() + ") of the queue " + message.queue() + " after " + received.attempt()
            + (received.attempt() == 1 ? " attempt: " : " attempts: ") + reason
            + (root == null || !Objects.equals(logged, cause) ? "" : "; root cause: " + root);
        fillMdc(message);
        try {
            logInTrace(message, oneLine(line), logged);
            events.publishEvent(new DeadLetterEvent(listener, group, message, received.attempt(), reason, cause));
        } catch (RuntimeException e) {
            LOG.warn("A receiver of the DeadLetterEvent of message " + message.id() + " failed", LoggedFailure.withoutPayload(e));
        } finally {
            clearMdc();
        }
    }

    /** The span of the last call has ended before the server confirms the dead letter. */
    private static void logInTrace(Message message, String line, @Nullable Throwable cause) {
        Matcher trace = TRACEPARENT.matcher(Objects.toString(Observations.traceparentOf(message), ""));
        boolean addsId = HAS_MDC && trace.matches() && MDC.get(TRACE_ID) == null;
        if (addsId) {
            MDC.put(TRACE_ID, trace.group(1));
        }
        try {
            LOG.error(line, cause);
        } finally {
            if (addsId) {
                MDC.remove(TRACE_ID);
            }
        }
    }

    private void fillMdc(Message message) {
        if (HAS_MDC) {
            Mdc.entriesOf(message, group).forEach(MDC::put);
        }
    }

    private static void clearMdc() {
        if (HAS_MDC) {
            List.of(Observations.QUEUE, Observations.PARTITION, Observations.GROUP, Observations.MESSAGE).forEach(MDC::remove);
        }
    }
}
