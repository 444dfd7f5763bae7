package dev.lockstep.platform.rest;

import jakarta.servlet.AsyncContext;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Tells when a suspended request may be dispatched. Payara forgets a dispatch that another thread asks for while the previous dispatch is
 * still returning, and the request is then never answered. The Servlet API has no event for that return, so this polls Payara's flag.
 */
@NullMarked
final class DispatchGate {
    /** Not a thread of the container: Payara remembers which thread has dispatched, and would mistake it in a later dispatch. */
    private static final Executor SOON = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run);

    private static final String OF_PAYARA = "org.apache.catalina.connector.";
    private static final String FLAG = "delayAsyncDispatchAndComplete";
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private DispatchGate() {
    }

    /** Completes at once on other servers. */
    static CompletableFuture<Boolean> whenOpen(AsyncContext context) {
        return context.getClass().getName().startsWith(OF_PAYARA) ? whenFlagIsDown(context, DispatchGate::warnOnce)
            : CompletableFuture.completedFuture(true);
    }

    private static void warnOnce(String text) {
        if (HAS_WARNED.compareAndSet(false, true)) {
            System.getLogger(DispatchGate.class.getName()).log(System.Logger.Level.WARNING, text);
        }
    }

    static CompletableFuture<Boolean> whenFlagIsDown(Object context, Consumer<String> warning) {
        CompletableFuture<Boolean> open = new CompletableFuture<>();
        try {
            Field isReturning = context.getClass().getDeclaredField(FLAG);
            isReturning.setAccessible(true);
            poll(isReturning, context, open);
        } catch (NoSuchFieldException | InaccessibleObjectException e) {
            warning.accept("This version of Payara has no accessible " + context.getClass().getSimpleName() + "." + FLAG
                + ". A request that has waited for a lock may get no response");
            open.complete(true);
        }
        return open;
    }

    private static void poll(Field isReturning, Object context, CompletableFuture<Boolean> open) {
        SOON.execute(() -> {
            try {
                if (isReturning.getBoolean(context)) {
                    poll(isReturning, context, open);
                } else {
                    open.complete(true);
                }
            } catch (IllegalAccessException | RuntimeException e) {
                open.completeExceptionally(e);
            }
        });
    }
}
