package dev.lockstep.platform.connection;

import dev.lockstep.platform.health.StopNotice;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import org.jspecify.annotations.NullMarked;

/** Sends clients away from a server that is about to stop. WildFly would reset their connections, or answer with a page of HTML. */
@NullMarked
record StopGate(HttpHandler application) implements HttpHandler {
    private static final String REFUSAL = "{\"error\":\"the server is stopping\",\"code\":\"retry\"}";

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (StopNotice.LEAVING.isGiven()) {
            exchange.setPersistent(false);
            if (StopNotice.CLOSED.isGiven()) {
                exchange.setStatusCode(StatusCodes.SERVICE_UNAVAILABLE);
                exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, "application/json").put(Headers.RETRY_AFTER, 1);
                exchange.getResponseSender().send(REFUSAL);
                return;
            }
        }
        application.handleRequest(exchange);
    }
}
