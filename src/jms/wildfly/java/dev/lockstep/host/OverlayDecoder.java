package dev.lockstep.host;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.api.Deployment;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decodes the requests to Lockstep's own WAR, into which an application may have packed servlets, resources, filters and constraints.
 * Lockstep's routes read only the URI and the query string, which stay as they were sent.
 */
@NullMarked
final class OverlayDecoder implements HttpHandler {
    private static final Set<String> OWN_SERVLETS =
        Set.of("dev.lockstep.platform.rest.RestApplication", "dev.lockstep.platform.rest.ConsoleServlet");

    private final HttpHandler next;
    private final HttpHandler likeStock;
    private final Deployment deployment;

    OverlayDecoder(HttpHandler next, Deployment deployment) {
        this.next = next;
        this.deployment = deployment;
        likeStock = new RequestDecoder(next);
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (!Urls.areUndecoded(exchange)) {
            next.handleRequest(exchange);
        } else if (Urls.isPlain(exchange.getRequestURI()) && Urls.isPlain(exchange.getQueryString())) {
            DispatchDecoder.begin(exchange);
            next.handleRequest(exchange);
        } else {
            decode(exchange);
        }
    }

    private void decode(HttpServerExchange exchange) throws Exception {
        // not made canonical: in Lockstep's routes, %2E%2E is a name
        String path = Urls.decodeSentPath(exchange.getRelativePath());
        if (OWN_SERVLETS.contains(servletOf(path))) {
            exchange.setRequestPath(Urls.decodeSentPath(exchange.getRequestPath())).setRelativePath(path);
            RequestDecoder.decodeParameters(exchange);
            next.handleRequest(exchange);
        } else {
            likeStock.handleRequest(exchange);
        }
    }

    private String servletOf(String path) {
        return deployment.getServletPaths().getServletHandlerByPath(path).getServletChain().getManagedServlet().getServletInfo().getName();
    }
}
