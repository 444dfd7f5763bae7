package dev.lockstep.host;

import io.undertow.server.HandlerWrapper;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.builder.PredicatedHandler;
import io.undertow.util.AttachmentKey;
import io.undertow.util.QueryParameterUtils;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Decodes the parameters that a rule has rewritten a request to. Undertow parses them by the settings of the listener. */
@NullMarked
final class RewriteDecoder implements HttpHandler {
    /** The parameter values that are decoded already. They are compared by identity, because a rewrite may set equal ones. */
    private static final AttachmentKey<Map<String, Deque<String>>> DECODED = AttachmentKey.create(Map.class);

    private final HttpHandler next;

    RewriteDecoder(HttpHandler next) {
        this.next = next;
    }

    /** To be called when parameters have been decoded. */
    static void begin(HttpServerExchange exchange) {
        exchange.putAttachment(DECODED, new HashMap<>(exchange.getQueryParameters()));
    }

    /** Wraps a rule of an undertow-handlers.conf, so that the next rule sees its result decoded. */
    static PredicatedHandler decoding(PredicatedHandler rule) {
        HandlerWrapper otherwise = rule.getElseHandler();
        return new PredicatedHandler(rule.getPredicate(), decoding(rule.getHandler()), otherwise == null ? null : decoding(otherwise));
    }

    private static HandlerWrapper decoding(HandlerWrapper handler) {
        return next -> handler.wrap(new RewriteDecoder(next));
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (!Urls.isPlain(exchange.getQueryString()) && Urls.areUndecoded(exchange)) {
            decode(exchange);
        }
        next.handleRequest(exchange);
    }

    /** A rule may also set a single parameter, or the query string alone. Neither is decoded on a stock listener. */
    private static void decode(HttpServerExchange exchange) {
        Map<String, Deque<String>> parameters = exchange.getQueryParameters();
        if (parameters.keySet().stream().allMatch(name -> isDecoded(exchange, name))) {
            return;
        }
        Map<String, Deque<String>> rewritten = QueryParameterUtils.parseQueryString(exchange.getQueryString(), null);
        boolean areRewritten = rewritten.entrySet().stream().allMatch(written -> {
            Deque<String> values = parameters.get(written.getKey());
            return values != null && !isDecoded(exchange, written.getKey())
                && List.copyOf(values).equals(List.copyOf(written.getValue()));
        });
        if (areRewritten) {
            parameters.keySet().removeAll(rewritten.keySet());
            parameters.putAll(Urls.decodeQuery(Urls.escape(exchange.getQueryString(), StandardCharsets.UTF_8)));
            begin(exchange);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isDecoded(HttpServerExchange exchange, String name) {
        Map<String, Deque<String>> decoded = exchange.getAttachment(DECODED);
        return decoded != null && decoded.get(name) == exchange.getQueryParameters().get(name);
    }
}
