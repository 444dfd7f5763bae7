package dev.lockstep.worker;

import dev.lockstep.claim.PoppedMessage;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.internal.CallState;
import dev.lockstep.internal.Causes;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.error.CallLog;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.transaction.DataSourceCheck;
import dev.lockstep.worker.CallContext.Signals;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.InterceptedHandlers;
import dev.lockstep.worker.spi.ListAdapter;
import dev.lockstep.worker.spi.Mdc;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.WorkerEvent;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/** One call of a handler: its messages, its context, its output and the events about them. No exception of the handler leaves it. */
final class HandlerCall {
    private static final String LOST_LEASE = "the lease is lost, so the result has no effect. The job was aborted, its lease has expired,"
        + " or an operator has released or skipped it";

    /** What all calls share. */
    record Services(ContextSteps steps, HandlerSqlRepository sql, HandlerMetrics metrics, OwnTransactions transactions) {
    }

    private final DeployedHandler handler;
    private final ApplicationCode application;
    private final HandlerPlan plan;
    private final List<HeldMessage> held;
    private final CallState state;
    private final Services services;
    private final Signals signals;
    private final HandlerActivity activity;
    private final UndeploymentDetector departure;
    private final BackOff backOff;
    private final List<Message> messages;
    private final HandlerOutput output;
    /** The logging context at the end of the handler. Its failure is logged later, and maybe by another thread. */
    private volatile Map<String, String> mdcOfHandler = Map.of();
    private volatile Duration retryDelay = Duration.ZERO;

    HandlerCall(DeployedHandler handler, ApplicationCode application, HandlerPlan plan, List<HeldMessage> held, CallState state,
                Services services, Signals signals, HandlerActivity activity, UndeploymentDetector departure, BackOff backOff) {
        this.handler = handler;
        this.application = application;
        this.plan = plan;
        this.held = held;
        this.state = state;
        this.services = services;
        this.signals = signals;
        this.activity = activity;
        this.departure = departure;
        this.backOff = backOff;
        this.messages = held.stream().map(HandlerCall::messageOf).toList();
        PoppedMessage first = held().message();
        this.output = new HandlerOutput(first.traceparent() == null ? null : new TraceContext(first.traceparent(), first.tracestate()));
    }

    private static Message messageOf(HeldMessage held) {
        PoppedMessage popped = held.message();
        return new Message(popped.id(), popped.transactionId(), popped.traceId(), popped.queue(), popped.partition(),
            held.partitionId(), popped.offset(), popped.data(), popped.producerSub(), popped.createdAt(),
            popped.traceparent(), MessageHeaders.ofText(popped.headers()));
    }

    /** The first message, and unless the handler takes lists the only one. */
    HeldMessage held() {
        return held.get(0);
    }

    List<HeldMessage> allHeld() {
        return held;
    }

    /** Whether it has a list of more than one message, whose failure counts against none of them. */
    boolean hasSeveral() {
        return held.size() > 1;
    }

    CallState state() {
        return state;
    }

    /** Handlers work for the default tenant. */
    Caller caller() {
        return Caller.ANONYMOUS;
    }

    HandlerOutput output() {
        return output;
    }

    int attempt() {
        return held().message().deliveryAttempt();
    }

    /** The attempt that decides the back-off. Deliveries that ended without a failure do not count. */
    private int countedAttempt() {
        return held().message().failures() + 1;
    }

    boolean isLeaseLost() {
        return signals.leaseLost().getAsBoolean();
    }

    /** Runs code as one request of the application, with the message in the logging context. */
    Disposition inRequest(Supplier<Disposition> code, Function<Throwable, Disposition> failed) {
        return services.transactions().during(state,
            () -> application.mdc().call(mdcOfMessage(), () -> application.inRequest(code, failed)));
    }

    private Map<String, String> mdcOfMessage() {
        Map<String, String> entries = new HashMap<>(Mdc.entriesOf(messages.get(0), plan.group()));
        entries.replaceAll((key, value) -> LogText.of(value));
        return entries;
    }

    /** Calls the handler. The thread must be in a request of its application. */
    Disposition run() {
        return activity.during(messages.get(0), attempt(), state, this::call);
    }

    private Disposition call() {
        fire(Kind.STARTED, null, null);
        AtomicReference<String> leak = new AtomicReference<>();
        Disposition returned = application.call("the handler", this::invoke, leak::set);
        boolean counts = returned.failed() || returned.action() == Disposition.Action.DEAD_LETTER;
        return leak.get() == null || counts ? returned : spoilt(leak.get());
    }

    private Disposition invoke() {
        services.metrics().begin(state);
        Signals own = new Signals(() -> state.isStopRequested() || signals.stopRequested().getAsBoolean(), signals.leaseLost(),
            signals.hasTransaction());
        CallContext context = new CallContext(messages.get(0), attempt(), own, output, caller(), services.steps(), services.sql());
        Map<String, String> mdc = new HashMap<>();
        Runnable keepMdc = () -> mdc.putAll(application.mdc().copy());
        try {
            HandlerResult result = InterceptedHandlers.call(() -> handler.handler() instanceof ListAdapter adapter
                ? adapter.lists().onMessages(messages, context) : handler.handler().onMessage(messages.get(0), context), keepMdc);
            Disposition returned = Disposition.of(result, plan.retry(), countedAttempt());
            return returned.keepsWork() ? context.refusal().orElse(returned) : returned;
        } catch (Throwable thrown) {
            return context.refusal().orElseGet(() -> dispositionOf(thrown));
        } finally {
            keepMdc.run();
            mdcOfHandler = mdc;
            context.close();
            services.metrics().end(state);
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

    /** For a commit that has failed after the step. That had locked the messages, so an expired lease is no excuse. */
    Disposition dispositionOfCommit(RuntimeException thrown) {
        return Disposition.ofDatabase(thrown)
            .orElseGet(() -> Disposition.of(thrown, plan.retry(), application.classifier(), countedAttempt(), isStopping()));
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
        if (Causes.of(thrown).anyMatch(DataSourceCheck.Refused.class::isInstance)) {
            backOff.noteFailure();
            return Disposition.abandoned(Disposition.text(thrown));
        }
        boolean stopping = isStopping() || isLeaseLost();
        return plan.isTransactional() ? Disposition.ofTransaction(thrown, plan.retry(), application.classifier(), countedAttempt(), stopping)
            : Disposition.of(thrown, plan.retry(), application.classifier(), countedAttempt(), stopping);
    }

    /** Reports that nothing was settled. */
    void reportAbandoned(Disposition disposition, String why) {
        reportFailure(disposition);
        fire(Kind.ABANDONED, why, disposition.failure());
        if (disposition.failure() != null) {
            // in an outage, each call would repeat the stack of its lost connection
            boolean isOutage = DatabaseFailure.of(disposition.failure()).isOutage();
            log(System.Logger.Level.WARNING, "abandoned, and will be handled again: " + why, isOutage ? null : disposition.failure());
        }
    }

    /** Reports that the call's result has no effect, because another consumer may have the message. */
    void reportLeaseLost(Disposition disposition) {
        reportLeaseLost(disposition, "the lease is lost");
    }

    /** Reports a lost lease, with {@code why} as the detail of the event. */
    void reportLeaseLost(Disposition disposition, String why) {
        reportFailure(disposition);
        fire(Kind.ABANDONED, why, disposition.failure());
        log(System.Logger.Level.WARNING, LOST_LEASE, disposition.failure());
    }

    static void logLostLease(HandlerLog ofHandler, HandlerPlan plan, HeldMessage held) {
        CallLog log = ofHandler.of(System.Logger.Level.WARNING);
        if (log.admits()) {
            log.write(System.Logger.Level.WARNING, line(plan, held.message(), LOST_LEASE), held.message().id(), null);
        }
    }

    /** Reports that the thread hangs at the end of the transaction. */
    void reportStuck() {
        log(System.Logger.Level.WARNING, "has returned, but the end of its transaction or a callback after it is still running, and holds"
            + " a slot", state.withStack(new Throwable("the stack of its thread")));
    }

    /** Reports that a list was rolled back, and that its messages come again one by one. */
    void reportSplit(Disposition disposition) {
        fire(Kind.ABANDONED, "its list was rolled back: " + disposition.reason(), null);
        if (disposition.failed()) {
            log(System.Logger.Level.INFO, "a list of " + held.size() + " failed, and is handled one by one: " + disposition.reason(),
                disposition.failure());
        }
    }

    /** Notes the wait that the ack of a failure has set, which may be the queue's back-off. */
    void noteRetryDelay(Duration delay) {
        retryDelay = delay;
    }

    /** Reports what happened to the messages. */
    void report(Disposition disposition, Kind kind) {
        reportFailure(disposition);
        fire(kind, disposition.reason(), disposition.failure());
        if (kind == Kind.DEAD_LETTERED) {
            log(System.Logger.Level.ERROR, "is a dead letter: " + disposition.reason(), disposition.failure());
        } else if (kind == Kind.RETRIED && disposition.failed()) {
            log(System.Logger.Level.WARNING, "failed, next attempt in " + retryDelay.toMillis() + " ms: " + disposition.reason(),
                disposition.failure());
        }
    }

    private void reportFailure(Disposition disposition) {
        if (disposition.failed()) {
            fire(Kind.FAILED, disposition.reason(), disposition.failure());
        }
    }

    private void fire(Kind kind, String detail, Throwable failure) {
        for (Message message : messages) {
            services.metrics().count(handler.type(), kind);
            activity.count(kind, message, attempt(), detail);
            application.fire(new WorkerEvent(kind, handler.type(), message.queue(), plan.group(), message, attempt(), detail, failure));
        }
    }

    private void log(System.Logger.Level level, String what, Throwable failure) {
        CallLog log = activity.log().of(level);
        if (log.admits()) {
            Map<String, String> entries = new HashMap<>(mdcOfHandler);
            entries.putAll(mdcOfMessage());
            application.mdc().run(entries, () -> log.write(level, line(plan, held().message(), what), held().message().id(), failure));
        }
    }

    private static String line(HandlerPlan plan, PoppedMessage message, String what) {
        return "Handler %s, queue %s, partition %s, message %s, attempt %d: %s".formatted(plan.name(), message.queue(), message.partition(),
            message.transactionId(), message.deliveryAttempt(), what);
    }
}
