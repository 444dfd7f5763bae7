package dev.lockstep.platform.connection;

import dev.lockstep.platform.error.ErrorCode;
import jakarta.servlet.http.HttpServletRequest;

/** The connection that a request came on. */
public interface ClientConnection {
    /** The request attribute that holds the connection. */
    String ATTRIBUTE = ClientConnection.class.getName();

    /** The request's connection. On servers that do not reveal it, the client never seems to leave. */
    static ClientConnection of(HttpServletRequest request) {
        return request.getAttribute(ATTRIBUTE) instanceof ClientConnection known ? known : new Unwatched();
    }

    /** Runs the action if the client closes the connection before {@link #endWatch()}. The action must not block. */
    void watch(Runnable whenGone);

    /** Call this right before responding. Returns false if the client has closed the connection and will not read the response. */
    boolean endWatch();

    /**
     * Ends the watch before a response with status 200. Only with a known status can the server probe whether an HTTP/1.0 client is still
     * there.
     */
    default boolean endWatchBeforeOk() {
        return endWatch();
    }

    /** Why the server did not receive the body that the request announced; null if it did. */
    ErrorCode bodyRefusal();

    /** A connection that the server does not reveal. */
    final class Unwatched implements ClientConnection {
        private Unwatched() {
        }

        @Override
        public void watch(Runnable whenGone) {
            // the server would not tell us
        }

        @Override
        public boolean endWatch() {
            return true;
        }

        @Override
        public ErrorCode bodyRefusal() {
            return null;
        }
    }
}
