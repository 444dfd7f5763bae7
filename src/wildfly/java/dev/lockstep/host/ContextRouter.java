package dev.lockstep.host;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import org.jspecify.annotations.NullMarked;

/** Does nothing. Releases up to 1.9.0 wrote it into {@code standalone.xml} as the filter {@code lockstep-contexts}. */
@NullMarked
public final class ContextRouter implements HttpHandler {
    private final HttpHandler next;

    public ContextRouter(HttpHandler next) {
        this.next = next;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        next.handleRequest(exchange);
    }
}
