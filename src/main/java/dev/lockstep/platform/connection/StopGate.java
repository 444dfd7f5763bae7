package dev.lockstep.platform.connection;

import dev.lockstep.platform.StopNotice;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.OpenListener;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Sends clients away from a server that is about to stop. WildFly takes the application down before the listener, and would answer 503 and
 * then 404 in HTML. So the gate stands in the listener, and before the application for connections that are older than that.
 */
@NullMarked
final class StopGate {
    private static final System.Logger LOG = System.getLogger(StopGate.class.getName());
    private static final String REFUSAL = "{\"error\":\"the server is stopping\",\"code\":\"retry\"}";
    private static final AttachmentKey<Boolean> HAS_PASSED = AttachmentKey.create(Boolean.class);

    private final AtomicBoolean begun = new AtomicBoolean(System.getProperty(StopNotice.FOLDER) == null);
    private volatile Runnable leaveListener = () -> { };
    private volatile boolean isInListener;

    static HttpHandler before(HttpHandler next) {
        return exchange -> {
            if (StopNotice.LEAVING.isGiven()) {
                exchange.setPersistent(false);
                if (StopNotice.CLOSED.isGiven()) {
                    // closing a connection with an unread body would reset it
                    exchange.getRequestReceiver().receivePartialBytes((call, bytes, last) -> refuseIf(last, call));
                    return;
                }
            }
            next.handleRequest(exchange);
        };
    }

    private static void refuseIf(boolean received, HttpServerExchange exchange) {
        if (received) {
            exchange.setStatusCode(StatusCodes.SERVICE_UNAVAILABLE);
            exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, "application/json").put(Headers.RETRY_AFTER, 1);
            exchange.getResponseSender().send(REFUSAL);
        }
    }

    /** A connection keeps the handlers that the listener had when it was opened. So one that is older than the gate ends with this call. */
    void guard(HttpServerExchange exchange) {
        begin();
        if (isInListener && exchange.getAttachment(HAS_PASSED) == null) {
            exchange.setPersistent(false);
        }
    }

    /** Enters the listener, if the launcher runs this server. To be called when a request is there: then the listener is, too. */
    private void begin() {
        if (begun.get() || !begun.compareAndSet(false, true)) {
            return;
        }
        try {
            Object service = ParseErrorBodies.listenerService();
            OpenListener listener = (OpenListener) service.getClass().getMethod("getOpenListener").invoke(service);
            HttpHandler usual = listener.getRootHandler();
            HttpHandler gate = before(usual);
            listener.setRootHandler(exchange -> {
                exchange.putAttachment(HAS_PASSED, true);
                gate.handleRequest(exchange);
            });
            isInListener = true;
            leaveListener = () -> listener.setRootHandler(usual);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Calls in the last moment of this server will get an error page", e);
        }
    }

    /** Leaves the listener when the application is undeployed, unless the whole server stops. */
    void end() {
        if (!StopNotice.LEAVING.isGiven()) {
            leaveListener.run();
        }
    }
}
