package dev.lockstep.worker.setup;

import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;

/** The handler of a recurring job, in the versions of an application. */
public final class Reports {
    static final String QUEUE = "versioned-reports";

    private Reports() {
    }

    @ApplicationScoped
    @QueueHandler(queue = QUEUE, group = "reporters")
    @Scheduled(cron = "@yearly")
    public static class Original extends Starts.Completing {
    }

    @ApplicationScoped
    @QueueHandler(queue = QUEUE, group = "reporters")
    @Scheduled(cron = "@yearly")
    public static class Renamed extends Starts.Completing {
    }
}
