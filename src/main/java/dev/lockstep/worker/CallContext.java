package dev.lockstep.worker;

import dev.lockstep.platform.database.SecondConnection;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.Timer;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.Message;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a handler gets for one call. */
@NullMarked
final class CallContext implements HandlerContext {
    private final Message message;
    private final int attempt;
    private final Signals signals;
    private final HandlerOutput output;
    private final Caller caller;
    private final ContextSteps steps;
    private final HandlerSqlRepository statements;
    private volatile boolean closed;
    private Optional<Disposition> refusal = Optional.empty();

    CallContext(Message message, int attempt, Signals signals, HandlerOutput output, Caller caller,
                ContextSteps steps, HandlerSqlRepository statements) {
        this.message = message;
        this.attempt = attempt;
        this.signals = signals;
        this.output = output;
        this.caller = caller;
        this.steps = steps;
        this.statements = statements;
    }

    /**
     * What a call asks its worker.
     *
     * @param stopRequested whether the handler must stop
     * @param leaseLost whether another consumer may have the message
     * @param hasTransaction whether the current thread has the handler's transaction; null in regular mode
     */
    record Signals(BooleanSupplier stopRequested, BooleanSupplier leaseLost, @Nullable BooleanSupplier hasTransaction) {
    }

    void close() {
        closed = true;
    }

    /** What a refused key operation has decided about the message, even if the handler has caught the exception. */
    Optional<Disposition> refusal() {
        return refusal;
    }

    @Override
    public Message message() {
        requireOpen();
        return message;
    }

    @Override
    public int attempt() {
        requireOpen();
        return attempt;
    }

    @Override
    public boolean isStopRequested() {
        requireOpen();
        return signals.stopRequested().getAsBoolean() || signals.leaseLost().getAsBoolean();
    }

    @Override
    public boolean isLeaseLost() {
        requireOpen();
        return signals.leaseLost().getAsBoolean();
    }

    @Override
    public void push(Push push) {
        requireOwnTransaction();
        output.add(push);
    }

    @Override
    public void timer(Timer timer) {
        requireOwnTransaction();
        output.add(timer);
    }

    @Override
    public Optional<Json> get(String namespace, String key) {
        KeyResult.Read read = (KeyResult.Read) key(KeyOperation.get(namespace, key));
        return read.found().stream().findFirst().map(KeyResult.Entry::value);
    }

    @Override
    public void put(String namespace, String key, @Nullable Object value) {
        key(KeyOperation.put(namespace, key, value, Expiry.NEVER));
    }

    @Override
    public long increment(String namespace, String key, long delta) {
        KeyResult.Written sum = (KeyResult.Written) key(KeyOperation.increment(namespace, key, delta, Expiry.NEVER));
        if (!sum.applied()) {
            throw new IllegalStateException("the key " + key + " cannot be incremented: it holds " + sum.value());
        }
        return new BigDecimal(sum.value().text()).longValueExact();
    }

    @Override
    public void delete(String namespace, String key) {
        key(KeyOperation.delete(namespace, key));
    }

    @Override
    public void add(Step step) {
        requireOwnTransaction();
        output.add(step, steps::requireValid);
    }

    @Override
    public KeyResult key(KeyOperation operation) {
        requireTransaction();
        Step step = new Step().key(operation);
        try {
            KeyResult result = SecondConnection.explainToHandler(() -> steps.applyNow(caller, step)).keys().getFirst();
            if (operation instanceof KeyOperation.Write write && ((KeyResult.Written) result).applied()) {
                output.note(write);
            }
            return result;
        } catch (StepRefusedException e) {
            refusal = refusal.or(() -> Disposition.ofRefusal(e, step));
            e.setStackTrace(new Throwable().getStackTrace());
            throw e;
        }
    }

    @Override
    public int execute(String sql, @Nullable Object... parameters) {
        requireTransaction();
        return SecondConnection.explainToHandler(() -> statements.execute(sql, parameters));
    }

    @Override
    public List<Map<String, Object>> query(String sql, @Nullable Object... parameters) {
        requireTransaction();
        return SecondConnection.explainToHandler(() -> statements.query(sql, parameters));
    }

    private void requireTransaction() {
        if (signals.hasTransaction() == null) {
            throw new IllegalStateException("a handler in regular mode has no transaction; it can only push, set timers and add steps");
        }
        requireOwnTransaction();
    }

    /** On another thread, or in a second transaction, the work would be committed although the handler fails. */
    private void requireOwnTransaction() {
        requireOpen();
        if (signals.hasTransaction() != null && !signals.hasTransaction().getAsBoolean()) {
            throw new IllegalStateException(
                "the context was called without the handler's transaction: on another thread, or in a second one");
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the handler has returned, so its context is closed");
        }
    }
}
