package dev.lockstep.host;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.CanonicalPathUtils;
import io.undertow.util.StatusCodes;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.wildfly.extension.undertow.Host;

/**
 * The first handler of a host. It decodes a request as a stock listener does, so that the host's filters, the choice of an application, its
 * constraints and its servlets all see one path.
 *
 * <p>Lockstep's routes differ in two ways. They read only the URI and the query string, which stay as they were sent. And to them
 * {@code %2E%2E} is a name, so it stays in the path.
 */
@NullMarked
final class RequestDecoder implements HttpHandler {
    private final HttpHandler next;
    private final Host host;

    RequestDecoder(HttpHandler next, Host host) {
        this.next = next;
        this.host = host;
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

    /** Starts from the request path. The relative path is of no use, because the server has made it canonical before it was decoded. */
    private void decode(HttpServerExchange exchange) throws Exception {
        String sent = exchange.getRequestPath();
        String path = Urls.decodeSentPath(sent);
        String canonical = CanonicalPathUtils.canonicalize(path);
        String withEncodedDots = Urls.decodeSentPath(CanonicalPathUtils.canonicalize(sent));
        String uri = escape(exchange.getRequestURI());
        String query = escape(exchange.getQueryString());
        boolean isUnambiguous = withEncodedDots.equals(canonical) && uri.equals(exchange.getRequestURI())
            && query.equals(exchange.getQueryString());
        RequestTarget target = isUnambiguous ? RequestTarget.OTHER : RequestTarget.of(host, canonical);

        if (target != RequestTarget.OTHER && RequestTarget.of(host, withEncodedDots) == RequestTarget.LOCKSTEP) {
            exchange.setRelativePath(withEncodedDots);
        } else if (target == RequestTarget.LOCKSTEP) {
            // Lockstep's routes would see a different path than the filters
            exchange.setStatusCode(StatusCodes.NOT_FOUND);
            return;
        } else {
            exchange.setRelativePath(canonical).setRequestURI(uri, exchange.isHostIncludedInRequestURI()).setQueryString(query);
        }
        exchange.setRequestPath(path);
        exchange.getQueryParameters().clear();
        exchange.getQueryParameters().putAll(Urls.decodeQuery(query));
        decodePathParameters(exchange);
        RewriteDecoder.begin(exchange);
        DispatchDecoder.begin(exchange);
        next.handleRequest(exchange);
    }

    private static void decodePathParameters(HttpServerExchange exchange) {
        Map<String, Deque<String>> sent = new TreeMap<>(exchange.getPathParameters());
        exchange.getPathParameters().clear();
        sent.forEach((name, values) -> values.forEach(value ->
            exchange.addPathParam(Urls.decodeParameter(escape(name)), Urls.decodeParameter(escape(value)))));
    }

    private static String escape(String sent) {
        return Urls.escape(sent, StandardCharsets.ISO_8859_1);
    }
}
