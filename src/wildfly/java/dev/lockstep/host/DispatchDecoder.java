package dev.lockstep.host;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.api.Deployment;
import io.undertow.servlet.handlers.ServletPathMatch;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.servlet.spec.HttpServletRequestImpl;
import io.undertow.util.AttachmentKey;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.RequestDispatcher;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decodes the target of a forward, an include, an asynchronous dispatch or an error page. Undertow parses it by the settings of the
 * listener, too.
 */
@NullMarked
final class DispatchDecoder implements HttpHandler {
    /** The request's parameters as they were before the dispatch. */
    private static final AttachmentKey<Map<String, Deque<String>>> DECODED = AttachmentKey.create(Map.class);
    private static final Pattern PATH_PARAMETERS = Pattern.compile(";[^/]*");

    private final HttpHandler next;
    private final Deployment deployment;

    DispatchDecoder(HttpHandler next, Deployment deployment) {
        this.next = next;
        this.deployment = deployment;
    }

    /** To be called for a request that the listener has not decoded, once its parameters are. */
    static void begin(HttpServerExchange exchange) {
        exchange.putAttachment(DECODED, exchange.getQueryParameters());
    }

    static boolean hasBegun(HttpServerExchange exchange) {
        return exchange.getAttachment(DECODED) != null;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        Map<String, Deque<String>> before = exchange.getAttachment(DECODED);
        ServletRequestContext context = exchange.getAttachment(ServletRequestContext.ATTACHMENT_KEY);
        HttpServletRequestImpl request = context.getOriginalRequest();
        if (before == null || context.getDispatcherType() == DispatcherType.REQUEST) {
            next.handleRequest(exchange);
        } else if (context.getDispatcherType() == DispatcherType.INCLUDE) {
            decodeIncludedPath(context, request);
            decodeQuery(request, attribute(request, RequestDispatcher.INCLUDE_QUERY_STRING), before);
            try {
                next.handleRequest(exchange);
            } finally {
                // only the parameters of an include end with it
                exchange.putAttachment(DECODED, before);
            }
        } else {
            decodePath(context, exchange);
            decodeQuery(request, exchange.getQueryString(), before);
            next.handleRequest(exchange);
        }
    }

    private void decodePath(ServletRequestContext context, HttpServerExchange exchange) {
        if (isEncoded(exchange.getRequestPath(), exchange.getRequestURI())) {
            exchange.setRequestPath(decode(exchange.getRequestPath())).setRelativePath(decode(exchange.getRelativePath()));
            context.setServletPathMatch(chooseServlet(context, exchange.getRelativePath()));
        }
    }

    private void decodeIncludedPath(ServletRequestContext context, HttpServletRequestImpl request) {
        String path = attribute(request, RequestDispatcher.INCLUDE_SERVLET_PATH) + attribute(request, RequestDispatcher.INCLUDE_PATH_INFO);
        String contextRoot = attribute(request, RequestDispatcher.INCLUDE_CONTEXT_PATH);
        if (isEncoded(contextRoot + path, attribute(request, RequestDispatcher.INCLUDE_REQUEST_URI))) {
            ServletPathMatch match = chooseServlet(context, decode(path));
            request.setAttribute(RequestDispatcher.INCLUDE_SERVLET_PATH, match.getMatched());
            request.setAttribute(RequestDispatcher.INCLUDE_PATH_INFO, match.getRemaining());
        }
    }

    /** A dispatch to a servlet's name keeps the earlier path. That is decoded already, so it differs from the URI. */
    private static boolean isEncoded(String path, String uri) {
        return path.indexOf('%') >= 0 && path.equals(PATH_PARAMETERS.matcher(uri).replaceAll("")) && !path.equals(decode(path));
    }

    private ServletPathMatch chooseServlet(ServletRequestContext context, String path) {
        ServletPathMatch match = deployment.getServletPaths().getServletHandlerByPath(path);
        context.setCurrentServlet(match.getServletChain());
        return match;
    }

    /** Undertow gives the request a new map if the target has a query. */
    @SuppressWarnings("ReferenceEquality")
    private static void decodeQuery(HttpServletRequestImpl request, String query, Map<String, Deque<String>> before) {
        if (request.getQueryParameters() != before) {
            Map<String, Deque<String>> all = Urls.decodeQuery(Urls.escape(query, StandardCharsets.UTF_8));
            before.forEach((name, values) -> all.merge(name, values, (added, earlier) ->
                Stream.concat(added.stream(), earlier.stream()).distinct().collect(Collectors.toCollection(ArrayDeque::new))));
            request.setQueryParameters(all);
            request.getExchange().putAttachment(DECODED, all);
        }
    }

    private static String decode(String path) {
        return Urls.decodePath(Urls.escape(path, StandardCharsets.UTF_8));
    }

    private static String attribute(HttpServletRequestImpl request, String name) {
        return request.getAttribute(name) instanceof String text ? text : "";
    }
}
