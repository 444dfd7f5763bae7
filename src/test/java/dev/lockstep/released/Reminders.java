package dev.lockstep.released;

import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timeout;
import jakarta.ejb.TimerService;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;
import java.time.Duration;

/** Sets persistent EJB timers, and counts them. */
@Singleton
@Path("timers")
public class Reminders {
    @ApplicationPath("/")
    public static class Routes extends Application {
    }

    @Resource
    private TimerService timers;

    @POST
    public void set() {
        timers.createTimer(Duration.ofDays(1).toMillis(), "reminder");
    }

    @GET
    public String count() {
        return Integer.toString(timers.getTimers().size());
    }

    @Timeout
    void remind() {
        throw new IllegalStateException("no timer is due during the test");
    }
}
