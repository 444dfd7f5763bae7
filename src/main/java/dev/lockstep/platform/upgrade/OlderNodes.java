package dev.lockstep.platform.upgrade;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.maintenance.Switches;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Whether nodes of an older data format may still work on this cell. A feature whose data they would lose or misread asks before it writes
 * any.
 *
 * <p>The migration from a format turns its switch on if anybody else uses the database. From then on no such node can start, and the
 * heartbeats of the running ones tell when the last has stopped. Without notifications an operator turns the switch off.
 */
@NullMarked
@ApplicationScoped
public class OlderNodes {
    @Inject
    private Switches switches;

    /** Whether nodes of any older format may be running. Needs no round trip. */
    public boolean mayBeRunning() {
        return EnumSet.allOf(OlderFormat.class).stream().anyMatch(this::isMarked);
    }

    /** Whether nodes of this format or one before it may be running. Needs no round trip. */
    public boolean mayBeRunning(OlderFormat newest) {
        return EnumSet.range(OlderFormat.TWO, newest).stream().anyMatch(this::isMarked);
    }

    /**
     * Refuses the call with {@code retry} while older nodes may be running.
     *
     * @param newest the last format whose nodes would get the feature wrong
     * @param feature what the caller asked for, such as {@code message headers}
     */
    public void requireNone(OlderFormat newest, String feature) {
        if (mayBeRunning(newest)) {
            throw new Refusal(ErrorCode.RETRY, feature + " cannot be used until all nodes are upgraded (docs/upgrading.md)");
        }
    }

    /** Tells all nodes what the heartbeats show. */
    public void report(OlderFormat format, boolean areRunning) {
        if (areRunning != isMarked(format)) {
            switches.set(Map.of(format.whileRunning(), areRunning));
        }
    }

    private boolean isMarked(OlderFormat format) {
        return switches.isOn(format.whileRunning());
    }
}
