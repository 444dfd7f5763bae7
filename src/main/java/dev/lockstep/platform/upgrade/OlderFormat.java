package dev.lockstep.platform.upgrade;

import dev.lockstep.platform.maintenance.Switch;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The data formats whose nodes can work beside this one, the oldest first. docs/upgrading.md lists their releases. */
@NullMarked
public enum OlderFormat {
    TWO(1, "", Switch.OLDER_NODES),
    THREE(12, "3@", Switch.FORMAT_3_NODES),
    FOUR(20, "4@", Switch.FORMAT_4_NODES),
    FIVE(26, "5@", Switch.FORMAT_5_NODES),
    SIX(33, "6@", Switch.FORMAT_6_NODES),
    SEVEN(35, "7@", Switch.FORMAT_7_NODES),
    EIGHT(39, "8@", Switch.FORMAT_8_NODES),
    NINE(42, "9@", Switch.FORMAT_9_NODES),
    TEN(43, "10@", Switch.FORMAT_10_NODES);

    private static final Pattern UUID = Pattern.compile("[0-9a-f-]{36}");

    private final int lastMigration;
    private final String namePrefix;
    private final Switch whileRunning;

    OlderFormat(int lastMigration, String namePrefix, Switch whileRunning) {
        this.lastMigration = lastMigration;
        this.namePrefix = namePrefix;
        this.whileRunning = whileRunning;
    }

    /** The format whose nodes may be working on a schema with this last migration. Empty if that is newer than all of them. */
    public static Optional<OlderFormat> ofSchema(int lastMigration) {
        return Stream.of(values()).filter(format -> lastMigration <= format.lastMigration).findFirst();
    }

    /** Whether its nodes sign their notifications with such a name. */
    public boolean hasNode(String name) {
        return name.startsWith(namePrefix) && UUID.matcher(name.substring(namePrefix.length())).matches();
    }

    /** Is on while its nodes may be running. */
    public Switch whileRunning() {
        return whileRunning;
    }
}
