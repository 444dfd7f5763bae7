package dev.lockstep.platform.health;

import dev.lockstep.platform.StopNotice;
import dev.lockstep.platform.cell.ServerWide;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import java.util.Locale;

/** Whether the application is starting, serving or stopping. */
@ServerWide
@ApplicationScoped
public class ServerPhase {
    private enum Phase { STARTING, SERVING, STOPPING }

    private volatile Phase phase = Phase.STARTING;

    /** Everything that the first request needs is there. */
    public void serve() {
        phase = Phase.SERVING;
    }

    void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        phase = Phase.STOPPING;
    }

    boolean isServing() {
        return phase == Phase.SERVING && !StopNotice.LEAVING.isGiven();
    }

    boolean isStarted() {
        return phase != Phase.STARTING;
    }

    String name() {
        return (StopNotice.LEAVING.isGiven() ? Phase.STOPPING : phase).name().toLowerCase(Locale.ROOT);
    }
}
