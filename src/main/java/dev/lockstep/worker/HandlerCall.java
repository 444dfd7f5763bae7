package dev.lockstep.worker;

import dev.lockstep.claim.PoppedMessage;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.StatementWatch;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.CallContext.Signals;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.WorkerEvent;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** One call of a handler: its message, its context, its output and the events about it. No exception of the handler leaves it. */
final class HandlerCall {
    private static final System.Logger LOG = System.getLogger(HandlerCall.class.getName());
    /** More lines in a second than this are left out of the log, so that a handler that fails for every message does not fill the disk. */
    private static final int MAX_LINES_PER_SECOND = 10;
    private static final AtomicLong LOGGED_SECOND = new AtomicLong();
    private static final AtomicLong LINES = new AtomicLong();

    /** What all calls share. */
    record Services(ContextSteps steps, HandlerSqlRepository sql, HandlerMetrics metrics) {
    }

    private final DeployedHandler handler;
    private final ApplicationCode application;
    private final HandlerPlan plan;
    private final HeldMessage held;
    private final Caller caller;
    private final Services services;
    private final Signals signals;
    private final HandlerActivity activity;
    private final UndeploymentDetector departure;
    private final Message message;
    private final HandlerOutput output;
    private final long startedAt = System.nanoTime();
    private volatile boolean timedOut;

    HandlerCall(DeployedHandler handler, ApplicationCode application, HandlerPlan plan, HeldMessage held, Caller caller, Services services,
                Signals signals, HandlerActivity activity, UndeploymentDetector departure) {
        this.handler = handler;
        this.application = application;
        this.plan = plan;
        this.held = held;
        this.caller = caller;
        this.services = services;
        this.signals = signals;
        this.activity = activity;
        this.departure = departure;
        PoppedMessage popped = held.message();
        this.message = new Message(popped.id(), popped.transactionId(), popped.traceId(), popped.queue(), popped.partition(),
            held.partitionId(), popped.offset(), popped.data(), popped.producerSub(), popped.createdAt(),
            popped.traceparent(), MessageHeaders.ofText(popped.headers()));
        this.output = new HandlerOutput(popped.traceparent() == null ? null : new TraceContext(popped.traceparent(), popped.tracestate()));
    }

    HeldMessage held() {
        return held;
    }

    Caller caller() {
        return caller;
    }

    HandlerOutput output() {
        return output;
    }

    int attempt() {
        return held.message().deliveryAttempt();
    }

    /** The attempt that decides the back-off. Deliveries that ended without a failure do not count. */
    private int countedAttempt() {
        return held.message().failures() + 1;
    }

    /** The time since the message was claimed. */
    Duration age() {
        return Duration.ofNanos(System.nanoTime() - startedAt);
    }

    /** Calls the handler. The thread must be in a request of its application. */
    Disposition run() {
        return run(null);
    }

    /** The same, with a watch for the statements of its context. */
    Disposition run(StatementWatch watch) {
        return activity.during(message, attempt(), () -> call(watch));
    }

    private Disposition call(StatementWatch watch) {
        fire(Kind.STARTED, null, null);
        AtomicReference<String> leak = new AtomicReference<>();
        Disposition returned = application.call("the handler", () -> invoke(watch), leak::set);
        boolean counts = returned.failed() || returned.action() == Disposition.Action.DEAD_LETTER;
        return leak.get() == null || counts ? returned : spoilt(leak.get());
    }

    private Disposition invoke(StatementWatch watch) {
        services.metrics().begin();
        Signals own = new Signals(() -> timedOut || signals.stopRequested().getAsBoolean(), signals.leaseLost(), signals.hasTransaction());
        CallContext context = new CallContext(message, attempt(), own, output, caller, services.steps(), services.sql());
        context.reportStatementsTo(watch);
        try {
            Disposition returned = Disposition.of(handler.handler().onMessage(message, context), plan.retry(), countedAttempt());
            return returned.keepsWork() ? context.refusal().orElse(returned) : returned;
        } catch (Throwable thrown) {
            return context.refusal().orElseGet(() -> dispositionOf(thrown));
        } finally {
            context.close();
            services.metrics().end();
        }
    }

    /** For a handler whose work cannot be committed, whatever it returned. */
    Disposition failed(String why, Throwable failure) {
        return Disposition.failed(why, failure, plan.retry(), countedAttempt());
    }

    /** For a handler whose step was not applied. */
    Disposition dispositionOfStep(RuntimeException thrown) {
        return (thrown instanceof StepRefusedException refused ? Disposition.ofRefusal(refused, output.step()) : Disposition.ofDatabase(thrown))
            .orElseGet(() -> dispositionOf(thrown));
    }

    void askToStop() {
        timedOut = true;
    }

    /** For a handler that is still running at its timeout. */
    Disposition timeOut(Throwable timeout) {
        return isStopping() ? Disposition.abandoned("stopped: " + timeout.getMessage()) : failed(timeout.getMessage(), timeout);
    }

    /** For a handler that has returned, but whose transaction cannot be committed. */
    Disposition spoilt(String why) {
        return isStopping() ? Disposition.abandoned("stopped: " + why) : failed(why, null);
    }

    private boolean isStopping() {
        return signals.stopRequested().getAsBoolean() || departure.explainsFailure();
    }

    Disposition dispositionOf(Throwable thrown) {
        boolean stopping = isStopping() || signals.leaseLost().getAsBoolean();
        return plan.isTransactional() ? Disposition.ofTransaction(thrown, plan.retry(), application.classifier(), countedAttempt(), stopping)
            : Disposition.of(thrown, plan.retry(), application.classifier(), countedAttempt(), stopping);
    }

    /** Reports that nothing was settled. */
    void reportAbandoned(Disposition disposition, String why) {
        reportFailure(disposition);
        fire(Kind.ABANDONED, why, disposition.failure());
        if (disposition.failure() != null) {
            log(System.Logger.Level.WARNING, "abandoned, and will be handled again: " + why, null);
        }
    }

    /** Reports what happened to the message. */
    void report(Disposition disposition, Kind kind) {
        reportFailure(disposition);
        fire(kind, disposition.reason(), disposition.failure());
        if (kind == Kind.DEAD_LETTERED) {
            log(System.Logger.Level.WARNING, "is a dead letter: " + disposition.reason(), disposition.failure());
        } else if (kind == Kind.RETRIED && disposition.failed()) {
            log(System.Logger.Level.WARNING, "failed, next attempt in " + disposition.delayMillis() + " ms: " + disposition.reason(), null);
        }
    }

    private void reportFailure(Disposition disposition) {
        if (disposition.failed()) {
            fire(Kind.FAILED, disposition.reason(), disposition.failure());
        }
    }

    private void fire(Kind kind, String detail, Throwable failure) {
        services.metrics().count(handler.type(), kind);
        activity.count(kind, message, attempt(), detail);
        application.fire(new WorkerEvent(kind, handler.type(), message.queue(), plan.group(), message, attempt(), detail, failure));
    }

    private void log(System.Logger.Level level, String what, Throwable failure) {
        long second = System.nanoTime() / 1_000_000_000L;
        if (LOGGED_SECOND.getAndSet(second) != second) {
            LINES.set(0);
        }
        if (LINES.incrementAndGet() <= MAX_LINES_PER_SECOND) {
            LOG.log(level, LogText.of("Handler %s, queue %s, partition %s, message %s, attempt %d: %s".formatted(plan.name(),
                message.queue(), message.partition(), message.transactionId(), attempt(), what)), failure);
        }
    }
}
