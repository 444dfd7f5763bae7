package dev.lockstep.host;

import io.undertow.server.AbstractServerConnection;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.BlockingReadTimeoutHandler;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.xnio.IoUtils;
import org.xnio.Options;

/**
 * Gives an application's request the timeouts of a stock listener. Lockstep's short one for writes would end a stream that pauses. It has
 * none for reads, so an upload that stalls would hold its thread for ever.
 */
@NullMarked
final class StockTimeouts implements HttpHandler {
    private static final Duration STOCK = Duration.ofSeconds(90);

    private final HttpHandler next;
    private final int millis;

    StockTimeouts(HttpHandler next) {
        this(next, STOCK);
    }

    StockTimeouts(HttpHandler next, Duration timeout) {
        this.next = BlockingReadTimeoutHandler.builder().readTimeout(timeout).nextHandler(next).build();
        millis = (int) timeout.toMillis();
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (exchange.getConnection() instanceof AbstractServerConnection connection) {
            Integer usual = connection.getOption(Options.WRITE_TIMEOUT);
            // an operator may have raised it, or turned it off
            if (usual != null && usual > 0 && usual < millis) {
                connection.setOption(Options.WRITE_TIMEOUT, millis);
                exchange.addExchangeCompleteListener((same, others) -> {
                    if (!same.isUpgrade()) {
                        restore(connection, usual);
                    }
                    others.proceed();
                });
            }
        }
        next.handleRequest(exchange);
    }

    /** The connection's next request may be Lockstep's. */
    private static void restore(AbstractServerConnection connection, int usual) {
        try {
            connection.setOption(Options.WRITE_TIMEOUT, usual);
        } catch (IOException e) {
            IoUtils.safeClose(connection);
        }
    }
}
