package dev.lockstep.platform.upgrade;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Whether nodes of data format 2 may still work on this cell. A feature whose data they would lose or misread asks before it writes any.
 *
 * <p>The migration from format 2 turns the switch on if anybody else uses the database. From then on no such node can start, and the
 * heartbeats of the running ones tell when the last has stopped. Without notifications an operator turns the switch off.
 */
@NullMarked
@ApplicationScoped
public class OlderNodes {
    @Inject
    private Switches switches;

    /** Needs no round trip. */
    public boolean mayBeRunning() {
        return switches.isOn(Switch.OLDER_NODES);
    }

    /**
     * Refuses the call with {@code retry} while older nodes may be running.
     *
     * @param feature what the caller asked for, such as {@code message headers}
     */
    public void requireNone(String feature) {
        if (mayBeRunning()) {
            throw new Refusal(ErrorCode.RETRY, feature + " cannot be used until all nodes are upgraded (docs/upgrading.md)");
        }
    }

    /** Tells all nodes what the heartbeats show. */
    public void report(boolean areRunning) {
        if (areRunning != mayBeRunning()) {
            switches.set(Map.of(Switch.OLDER_NODES, areRunning));
        }
    }
}
