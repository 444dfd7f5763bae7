package dev.lockstep.platform.connection;

import io.undertow.server.AbstractServerConnection;
import io.undertow.server.HttpServerExchange;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the listener's write timeout to one response. Undertow lets it run on after a response without a body, such as an empty pop's or
 * "100 Continue". A response that came later than the timeout would then be cut off at its first write, and look complete.
 */
@NullMarked
final class WriteTimeout {
    private WriteTimeout() {
    }

    /** To be called before the response begins. */
    static void confine(HttpServerExchange exchange) {
        if (exchange.getConnection() instanceof AbstractServerConnection connection) {
            Runnable stopClock = connection.getOriginalSinkConduit()::suspendWrites;
            exchange.addResponseCommitListener(_ -> stopClock.run());
            exchange.addExchangeCompleteListener((_, next) -> {
                stopClock.run();
                next.proceed();
            });
        }
    }
}
