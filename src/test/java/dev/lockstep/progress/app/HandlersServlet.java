package dev.lockstep.progress.app;

import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Starts and stops handlers. The body of a start is the filter. */
@WebServlet("/*")
public class HandlersServlet extends HttpServlet {
    private static final Map<String, HandlerRegistration> RUNNING = new ConcurrentHashMap<>();

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        response.setStatus(HttpServletResponse.SC_OK);
    }

    @Override
    protected void doPut(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String queue = request.getParameter("queue");
        String group = request.getParameter("consumerGroup");
        Map<String, Object> options = Map.of("queue", queue, "group", group, "subscription", Subscribe.ALL,
            "where", Objects.toString(request.getReader().readLine(), ""), "mode", Mode.valueOf(request.getParameter("mode")),
            "concurrency", Integer.parseInt(request.getParameter("slots")));
        RUNNING.put(request.getQueryString(), HandlerRegistration.start(HandlersServlet.class, options,
            (message, context) -> TestLink.run(queue, group, message.headers().get(TestLink.JOB)).ofHandler()));
    }

    @Override
    protected void doDelete(HttpServletRequest request, HttpServletResponse response) {
        RUNNING.remove(request.getQueryString()).close();
    }
}
