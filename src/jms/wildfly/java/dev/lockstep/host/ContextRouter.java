package dev.lockstep.host;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.CanonicalPathUtils;
import io.undertow.util.PathMatcher;
import org.jspecify.annotations.NullMarked;

/**
 * A filter of Lockstep's host that finds the application of a request whose context root is percent-encoded. It only chooses the
 * application: {@link RequestDecoder} decodes the path anew.
 */
@NullMarked
public final class ContextRouter implements HttpHandler {
    private static final PathMatcher<Owner> CONTEXTS = new PathMatcher<>();

    private final HttpHandler next;

    public ContextRouter(HttpHandler next) {
        this.next = next;
    }

    static void add(String contextRoot, Owner owner) {
        CONTEXTS.addPrefixPath(contextRoot, owner);
    }

    static void remove(String contextRoot) {
        CONTEXTS.removePrefixPath(contextRoot);
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        String sent = exchange.getRelativePath();
        if (sent.indexOf('%') >= 0 && Urls.areUndecoded(exchange)) {
            String decoded = Urls.decodeSentPath(sent);
            String canonical = CanonicalPathUtils.canonicalize(decoded);
            // in Lockstep's routes, %2E%2E is a name
            if (isOfAnApplication(decoded) && isOfAnApplication(canonical)) {
                exchange.setRelativePath(canonical);
            }
        }
        next.handleRequest(exchange);
    }

    private static boolean isOfAnApplication(String path) {
        return CONTEXTS.match(path).getValue() == Owner.APPLICATION;
    }
}
