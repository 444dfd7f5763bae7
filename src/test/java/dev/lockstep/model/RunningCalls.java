package dev.lockstep.model;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the requests that have a thread. A client that has left has no other way to learn that its call has ended. */
@WebFilter(urlPatterns = {"/api/*", RunningCalls.PATH}, asyncSupported = true)
public class RunningCalls extends HttpFilter {
    static final String PATH = InsideServer.PATH + "running";
    /** Counts the threads that release leases in the background instead. */
    static final String RELEASES = PATH + "?releases";

    private final AtomicInteger running = new AtomicInteger();

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request.getRequestURI().equals(PATH)) {
            response.getWriter().print(request.getQueryString() == null ? running.get()
                : Thread.getAllStackTraces().keySet().stream().filter(one -> one.getName().equals("lockstep-lease-release")).count());
            return;
        }
        running.incrementAndGet();
        try {
            chain.doFilter(request, response);
        } finally {
            running.decrementAndGet();
        }
    }
}
