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

/** Decodes the path and the parameters of an application's request, before its security constraints and servlets are matched. */
@NullMarked
final class RequestDecoder implements HttpHandler {
    private final HttpHandler next;

    RequestDecoder(HttpHandler next) {
        this.next = next;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (Urls.areUndecoded(exchange)) {
            String path = Urls.decodeSentPath(exchange.getRequestPath());
            String canonical = CanonicalPathUtils.canonicalize(path);
            String contextRoot = exchange.getResolvedPath();
            if (!(canonical + "/").startsWith(contextRoot + "/")) {
                exchange.setStatusCode(StatusCodes.NOT_FOUND);
                return;
            }
            exchange.setRequestURI(escape(exchange.getRequestURI()), exchange.isHostIncludedInRequestURI());
            exchange.setRequestPath(path).setRelativePath(canonical.substring(contextRoot.length()));
            exchange.setQueryString(escape(exchange.getQueryString()));
            decodeParameters(exchange);
        }
        next.handleRequest(exchange);
    }

    static void decodeParameters(HttpServerExchange exchange) {
        exchange.getQueryParameters().clear();
        exchange.getQueryParameters().putAll(Urls.decodeQuery(escape(exchange.getQueryString())));
        decodePathParameters(exchange);
        DispatchDecoder.begin(exchange);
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
