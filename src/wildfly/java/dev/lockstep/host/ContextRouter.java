package dev.lockstep.host;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import org.jspecify.annotations.NullMarked;

/** The filter {@code lockstep-contexts}, which existing configurations name. {@link RequestDecoder} has done its work before. */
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
