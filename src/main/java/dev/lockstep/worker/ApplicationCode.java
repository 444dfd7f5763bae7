package dev.lockstep.worker;

import dev.lockstep.internal.NoObservers;
import dev.lockstep.platform.database.ApplicationCaches;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.FailureClassifier;
import dev.lockstep.worker.spi.HandlerRegistration.Selecting;
import dev.lockstep.worker.spi.Mdc;
import dev.lockstep.worker.spi.WorkerEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the code of one handler's application on Lockstep's threads. These threads also commit the calls of others, so the code must not
 * leave a transaction or an interrupt on them.
 */
@NullMarked
final class ApplicationCode {
    private static final String LEAK = " left a transaction open, which was rolled back";

    private final FailureLog failures = new FailureLog(System.getLogger(ApplicationCode.class.getName()), "application code failed");
    private final DeployedHandler handler;
    private final WorkerTransactionService transaction;
    private final HandlerMetrics metrics;
    private volatile @Nullable Mdc mdc;

    ApplicationCode(DeployedHandler handler, WorkerTransactionService transaction, HandlerMetrics metrics) {
        this.handler = handler;
        this.transaction = transaction;
        this.metrics = metrics;
    }

    /**
     * The logging context of the server and the application. It is looked up at the first call, when the application has set up logging.
     */
    Mdc mdc() {
        Mdc found = mdc;
        if (found == null) {
            found = Mdc.seenBy(ApplicationCode.class, handler.type());
            mdc = found;
        }
        return found;
    }

    /** Runs code whose leak costs no message an attempt. The leak is logged and counted as a failure of the handler. */
    <T> T call(String who, Supplier<T> code) {
        return call(who, code, leak -> metrics.count(handler.type(), WorkerEvent.Kind.FAILED));
    }

    /** Runs code. If that leaks a transaction, the leak is logged, and its description is passed on. */
    <T> T call(String who, Supplier<T> code, Consumer<String> leaked) {
        Object own = transaction.keyOrNull();
        try {
            return code.get();
        } finally {
            Thread.interrupted();
            if (transaction.rollBackLeak(own)) {
                failures.add(handler.type().getName(), new IllegalStateException(who + LEAK));
                leaked.accept(who + LEAK);
            }
        }
    }

    /** Runs code as one request of the application. If that gives no result, the function makes one of the failure. */
    <T> T inRequest(Supplier<T> code, Function<Throwable, T> failed) {
        List<T> result = new ArrayList<>(1);
        try {
            return call("a callback at the end of a request", () -> {
                handler.context().execute(() -> result.add(code.get()));
                return result.getFirst();
            });
        } catch (RuntimeException | Error e) {
            failures.add("a request of " + handler.type().getName(), e);
            return result.isEmpty() ? failed.apply(e) : result.getFirst();
        }
    }

    /** Empties the application's second-level caches. */
    void evictCaches() {
        ApplicationCaches.evict(handler.type());
    }

    /** Calls the observers of an event. Their failure is only logged. */
    void fire(WorkerEvent event) {
        if (handler.events() instanceof NoObservers) {
            return;
        }
        try {
            call("an observer of worker events", () -> {
                handler.events().accept(event);
                return true;
            });
        } catch (RuntimeException | Error e) {
            failures.add("an observer of worker events of " + handler.type().getName(), e);
        }
    }

    /** The handler's classifier of failures, or null. */
    @Nullable FailureClassifier classifier() {
        FailureClassifier own = handler.classifier();
        return own == null ? null : failure -> call("the classifier of failures", () -> own.isRetryable(failure));
    }

    /** Null unless the handler selects its messages. */
    @Nullable Selecting selecting() {
        return handler.handler() instanceof Selecting own
            ? new Selecting(head -> call("the selector", () -> own.wanted().test(head)), own.handler()) : null;
    }
}
