package dev.lockstep.group;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import java.util.Locale;
import java.util.Set;

/** Where a group starts on a partition on which it has no cursor (contract section B.3). */
public enum SubscriptionMode {
    /** At the first retained message. */
    ALL,
    /** At the first message created at or after the group's registration. */
    NEW,
    /** Like {@link #NEW}, and stored as that, but only the operator has chosen it. */
    NEW_BY_SETTING,
    /** Like {@link #NEW}, and stored as that, but neither the consumer nor the operator has chosen it. */
    NEW_UNASKED,
    /** At the first message created at or after an instant that the group names. */
    TIMESTAMP;

    private static final Set<String> NAMES_OF_NEW = Set.of("new", "new-only", "latest");
    private static final Set<String> NAMES_OF_ALL = Set.of("all", "earliest", "from_beginning");

    /** The mode that a client or a setting names. Words other than those for new messages mean all, such as {@code from_beginning}. */
    public static SubscriptionMode of(String text) {
        return NAMES_OF_NEW.contains(text.toLowerCase(Locale.ROOT)) ? NEW : ALL;
    }

    /** The mode of a consumer that names none. */
    public static SubscriptionMode byDefault(Settings settings) {
        SubscriptionMode mode = of(settings.text(Setting.DEFAULT_SUBSCRIPTION_MODE));
        return mode != NEW ? mode : settings.isGiven(Setting.DEFAULT_SUBSCRIPTION_MODE) ? NEW_BY_SETTING : NEW_UNASKED;
    }

    /** The mode of a handler that names none. */
    public static SubscriptionMode ofHandlers(Settings settings) {
        return settings.isGiven(Setting.DEFAULT_SUBSCRIPTION_MODE) ? byDefault(settings) : ALL;
    }

    /** Whether the group starts at its registration. */
    public boolean isNew() {
        return this == NEW || isNewByDefault();
    }

    /** Whether it does so although the consumer has named no mode. */
    public boolean isNewByDefault() {
        return this == NEW_BY_SETTING || this == NEW_UNASKED;
    }

    /** Whether the word says which mode is meant. */
    public static boolean isKnown(String text) {
        return of(text) == NEW || NAMES_OF_ALL.contains(text.toLowerCase(Locale.ROOT));
    }

    /** The name in the table and on the wire. */
    public String wireName() {
        return (isNew() ? NEW : this).name().toLowerCase(Locale.ROOT);
    }
}
