package dev.lockstep.platform.rest;

import jakarta.servlet.AsyncContext;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Tells when a suspended request may be dispatched. Payara forgets a dispatch that another thread asks for while the previous dispatch is
 * still returning, and the request is then never answered. The Servlet API has no event for that return, so this polls Payara's flag.
 */
@NullMarked
final class DispatchGate {
    /** Not a thread of the container: Payara remembers which thread has dispatched, and would mistake it in a later dispatch. */
    private static final Executor SOON = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run);

    private DispatchGate() {
    }

    /** Completes at once on other servers. */
    static CompletableFuture<Boolean> whenOpen(AsyncContext context) {
        CompletableFuture<Boolean> open = new CompletableFuture<>();
        try {
            Field isReturning = context.getClass().getDeclaredField("delayAsyncDispatchAndComplete");
            isReturning.setAccessible(true);
            poll(isReturning, context, open);
        } catch (NoSuchFieldException otherServer) {
            open.complete(true);
        }
        return open;
    }

    private static void poll(Field isReturning, AsyncContext context, CompletableFuture<Boolean> open) {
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
