package dev.lockstep.host.app;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.websocket.OnOpen;
import jakarta.websocket.Session;
import jakarta.websocket.server.ServerEndpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Streams that pause for longer than a write of Lockstep may take. */
@NullMarked
public final class QuietStreams {
    private static final Executor AFTER_PAUSE = CompletableFuture.delayedExecutor(16, TimeUnit.SECONDS);

    private QuietStreams() {}

    @WebServlet(urlPatterns = "/events", asyncSupported = true)
    @SuppressWarnings("serial")
    public static class Events extends HttpServlet {
        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            AsyncContext stream = request.startAsync();
            stream.setTimeout(0);
            response.setContentType("text/event-stream");
            PrintWriter events = response.getWriter();
            events.append("data: first\n\n").flush();
            AFTER_PAUSE.execute(() -> {
                events.append("data: second\n\n").flush();
                events.append("data: third\n\n").flush();
                stream.complete();
            });
        }
    }

    @ServerEndpoint("/socket/{room}")
    public static class Chat {
        @OnOpen
        public void greet(Session session) throws IOException {
            session.getBasicRemote().sendText(session.getPathParameters().get("room") + session.getRequestParameterMap().get("q"));
            AFTER_PAUSE.execute(() -> {
                try (session) {
                    session.getBasicRemote().sendText(" second");
                    session.getBasicRemote().sendText(" third");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
