package dev.lockstep.host;

import dev.lockstep.host.BodyLimits.Limit;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.RequestTooBigException;
import io.undertow.servlet.api.Deployment;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.xnio.conduits.AbstractStreamSourceConduit;
import org.xnio.conduits.StreamSourceConduit;

/**
 * Refuses a body that is too long for an application, with 413. Undertow's own limit would close the connection while the client still
 * sends, so that it never reads why.
 */
@NullMarked
final class BodyLimit implements HttpHandler {
    private static final System.Logger LOG = System.getLogger(BodyLimit.class.getName());

    private final HttpHandler next;
    private final Deployment deployment;
    private final BodyLimits limits;
    private final Set<Limit> warned = ConcurrentHashMap.newKeySet();

    BodyLimit(HttpHandler next, Deployment deployment, BodyLimits limits) {
        this.next = next;
        this.deployment = deployment;
        this.limits = limits;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        Limit limit = limits.ofType(exchange.getRequestHeaders().getFirst(Headers.CONTENT_TYPE));
        if (exchange.isRequestComplete() || hasOwnLimit(exchange)) {
            next.handleRequest(exchange);
        } else if (exchange.getRequestContentLength() > limit.bytes()) {
            warnOnce(limit);
            exchange.setStatusCode(StatusCodes.REQUEST_ENTITY_TOO_LARGE).getResponseHeaders().put(Headers.CONTENT_TYPE, "text/plain");
            exchange.getResponseSender().send(limit.refusal());
        } else {
            if (exchange.getMaxEntitySize() <= 0) {
                // without any limit, Undertow gives a multipart body one of 2 MiB
                exchange.setMaxEntitySize(Long.MAX_VALUE);
            }
            exchange.addRequestWrapper((source, same) -> new Counter(source.create(), same, limit));
            next.handleRequest(exchange);
        }
    }

    /** Whether Undertow applies the {@code maxRequestSize} of a servlet. */
    private boolean hasOwnLimit(HttpServerExchange exchange) {
        return String.valueOf(exchange.getRequestHeaders().getFirst(Headers.CONTENT_TYPE)).startsWith("multipart")
            && deployment.getServletPaths().getServletHandlerByPath(exchange.getRelativePath()).getServletChain().getManagedServlet()
                .getMaxRequestSize() > 0;
    }

    private void warnOnce(Limit limit) {
        if (warned.add(limit)) {
            LOG.log(System.Logger.Level.WARNING, "Refused a request to " + deployment.getDeploymentInfo().getDeploymentName() + ": "
                + limit.refusal() + ". This is logged only once");
        }
    }

    /**
     * Fails the reading of a body in chunks, whose length is not known before. The application is running by then and writes the response,
     * so only the status is corrected. The exception and the log name the limit.
     */
    private final class Counter extends AbstractStreamSourceConduit<StreamSourceConduit> {
        private final HttpServerExchange exchange;
        private final Limit limit;
        private long received;

        Counter(StreamSourceConduit source, HttpServerExchange exchange, Limit limit) {
            super(source);
            this.limit = limit;
            this.exchange = exchange;
            if (!exchange.isResponseStarted()) {
                exchange.addResponseCommitListener(same -> {
                    // frameworks take a failed read for a bad request, or for their own fault
                    if (received > limit.bytes() && same.getStatusCode() >= StatusCodes.BAD_REQUEST) {
                        same.setStatusCode(StatusCodes.REQUEST_ENTITY_TOO_LARGE);
                    }
                });
            }
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            return (int) count(super.read(target));
        }

        @Override
        public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
            return count(super.read(targets, offset, length));
        }

        private long count(long read) throws IOException {
            received += Math.max(read, 0);
            // after the response the server discards the rest for a while, because many clients read only when they have sent all
            if (received > (exchange.isResponseComplete() ? 2 * limits.general().bytes() : limit.bytes())) {
                warnOnce(limit);
                throw new RequestTooBigException(limit.refusal());
            }
            return read;
        }
    }
}
