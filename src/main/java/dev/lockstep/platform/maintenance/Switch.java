package dev.lockstep.platform.maintenance;

import dev.lockstep.platform.error.ErrorCode;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** What operators can switch while the server runs. */
public enum Switch {
    /** Buffers pushes, and stores them when it ends. */
    PUSH_MAINTENANCE(false, null),
    /** Makes pops find nothing. */
    POP_MAINTENANCE(false, null),
    /** The key-value routes, and KV operations of steps. */
    KV(true, ErrorCode.KV_DISABLED),
    /** The scheduling of timers. Cancelling them always works. */
    TIMERS_SCHEDULE(true, ErrorCode.TIMERS_DISABLED),
    /** The firing of timers. Timers that become due while it is off fire later. */
    TIMERS_FIRE(true, null),
    /** The recording of what steps do. */
    RECORD_STEPS(false, null),
    /** Nodes of data format 2 may still be running. The nodes switch this themselves. */
    OLDER_NODES(false, null),
    /** The same for data format 3. */
    FORMAT_3_NODES(false, null),
    /** The same for data format 4. */
    FORMAT_4_NODES(false, null),
    /** The same for data format 5. */
    FORMAT_5_NODES(false, null),
    /** The same for data format 6. */
    FORMAT_6_NODES(false, null),
    /** The same for data format 7. */
    FORMAT_7_NODES(false, null),
    /** The same for data format 8. */
    FORMAT_8_NODES(false, null),
    /** The same for data format 9. */
    FORMAT_9_NODES(false, null),
    /** The same for data format 10. */
    FORMAT_10_NODES(false, null);

    private final boolean isOnByDefault;
    private final ErrorCode whenOff;

    Switch(boolean isOnByDefault, ErrorCode whenOff) {
        this.isOnByDefault = isOnByDefault;
        this.whenOff = whenOff;
    }

    /** The name in the table {@code system_switch}. */
    public String column() {
        return name().toLowerCase(Locale.ROOT);
    }

    ErrorCode whenOff() {
        return whenOff;
    }

    /** Whether it says that nodes of an older format may be running. */
    boolean isOfOlderNodes() {
        return compareTo(OLDER_NODES) >= 0;
    }

    static Map<Switch, Boolean> defaults() {
        Map<Switch, Boolean> positions = new EnumMap<>(Switch.class);
        for (Switch one : values()) {
            positions.put(one, one.isOnByDefault);
        }
        return positions;
    }
}
