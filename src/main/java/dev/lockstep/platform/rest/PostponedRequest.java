package dev.lockstep.platform.rest;

import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.health.RunningRequests;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A request that waits for a lock without a thread. When its turn comes, the container dispatches it again. */
@NullMarked
final class PostponedRequest implements AsyncListener {
    private static final String ATTRIBUTE = PostponedRequest.class.getName();
    /** Any path that JAX-RS serves. The container would decode the real one once more. */
    private static final String DISPATCH_PATH = "/api";

    private final LockWait call;
    private final String uri;
    private final String url;
    private final @Nullable String query;
    private final AtomicBoolean isWaiting = new AtomicBoolean(true);

    private PostponedRequest(HttpServletRequest request, LockWait call) {
        this.call = call;
        this.uri = request.getRequestURI();
        this.url = request.getRequestURL().toString();
        this.query = request.getQueryString();
    }

    /** Ends this thread's work on a request. If that was postponed, its response is discarded and it begins to wait. */
    static void endOrSuspend(HttpServletRequest request, HttpServletResponse response) {
        LockWait call = LockWait.detach();
        boolean waits = false;
        try {
            if (call != null && call.isPostponed()) {
                response.reset();
                new PostponedRequest(request, call).suspend(request);
                waits = true;
            }
        } finally {
            if (call != null && !waits) {
                call.end();
            }
        }
    }

    private void suspend(HttpServletRequest request) {
        AsyncContext context = request.isAsyncStarted() ? request.getAsyncContext() : request.startAsync();
        context.setTimeout(0);
        context.addListener(this);
        request.setAttribute(ATTRIBUTE, this);
        RunningRequests.add(1);
        CompletableFuture<?> turn = call.awaitTurn().thenCompose(_ -> DispatchGate.whenOpen(context));
        turn.thenRun(() -> context.dispatch(DISPATCH_PATH)).exceptionally(failure -> {
            abandon();
            FailureMapper.logFault(uri, failure);
            return null;
        });
    }

    /** Returns the request as its client sent it; null if an application has dispatched it. */
    static @Nullable HttpServletRequest resume(HttpServletRequest dispatched) {
        if (!(dispatched.getAttribute(ATTRIBUTE) instanceof PostponedRequest postponed)) {
            return null;
        }
        dispatched.removeAttribute(ATTRIBUTE);
        postponed.endWait();
        postponed.call.attach();
        return postponed.new AsSent(dispatched);
    }

    /** The body of this thread's request: what was kept of it, or else the given stream. */
    static InputStream body(InputStream sent) {
        LockWait call = LockWait.current();
        byte[] kept = call == null ? null : call.body();
        return kept == null ? sent : new ByteArrayInputStream(kept);
    }

    /** Keeps the body, which the container delivers only once. */
    static byte[] keep(byte[] body) {
        LockWait call = LockWait.current();
        if (call != null) {
            call.keep(body);
        }
        return body;
    }

    private boolean endWait() {
        boolean wasWaiting = isWaiting.getAndSet(false);
        if (wasWaiting) {
            RunningRequests.add(-1);
        }
        return wasWaiting;
    }

    /** The container has ended the request without dispatching it. */
    private void abandon() {
        if (endWait()) {
            call.end();
        }
    }

    @Override
    public void onComplete(AsyncEvent event) {
        abandon();
    }

    @Override
    public void onError(AsyncEvent event) {
        abandon();
    }

    @Override
    public void onTimeout(AsyncEvent event) {
        abandon();
    }

    @Override
    public void onStartAsync(AsyncEvent event) {
        // each wait has its own listener
    }

    private final class AsSent extends HttpServletRequestWrapper {
        AsSent(HttpServletRequest dispatched) {
            super(dispatched);
        }

        @Override
        public String getRequestURI() {
            return uri;
        }

        @Override
        public StringBuffer getRequestURL() {
            return new StringBuffer(url);
        }

        @Override
        public @Nullable String getQueryString() {
            return query;
        }
    }
}
