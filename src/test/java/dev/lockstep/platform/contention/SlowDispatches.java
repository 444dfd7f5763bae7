package dev.lockstep.platform.contention;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.EnumSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Holds up the thread of a request that was postponed again, as a busy machine does. The request's turn then comes before it is done. */
@WebListener
public class SlowDispatches implements ServletContextListener {
    /** Marks the requests to hold up. In a response, it says how often that has happened. */
    static final String HEADER = "Slow-Dispatches";

    private final AtomicInteger count = new AtomicInteger();

    @Override
    public void contextInitialized(ServletContextEvent event) {
        Filter slow = (request, response, chain) -> {
            boolean isRepeated = request.getDispatcherType() == DispatcherType.ASYNC;
            boolean isMarked = ((HttpServletRequest) request).getHeader(HEADER) != null;
            if (isMarked) {
                ((HttpServletResponse) response).setIntHeader(HEADER, count.get());
            }
            chain.doFilter(request, response);
            if (isMarked && request.isAsyncStarted() && isRepeated) {
                count.incrementAndGet();
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        };
        FilterRegistration.Dynamic filter = event.getServletContext().addFilter("slow", slow);
        filter.setAsyncSupported(true);
        filter.addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST, DispatcherType.ASYNC), false, "/*");
    }
}
