package dev.lockstep.group;

import java.util.Locale;
import java.util.Set;

/** Where a group starts on a partition on which it has no cursor (contract section B.3). */
public enum SubscriptionMode {
    /** At the first retained message. */
    ALL,
    /** At the first message created at or after the group's registration. */
    NEW,
    /** At the first message created at or after an instant that the group names. */
    TIMESTAMP;

    private static final Set<String> NAMES_OF_NEW = Set.of("new", "new-only", "latest");
    private static final Set<String> NAMES_OF_ALL = Set.of("all", "earliest", "from_beginning");

    /** The mode that a client or a setting names. Words other than those for new messages mean all, such as {@code from_beginning}. */
    public static SubscriptionMode of(String text) {
        return NAMES_OF_NEW.contains(text.toLowerCase(Locale.ROOT)) ? NEW : ALL;
    }

    /** Whether the word says which mode is meant. */
    public static boolean isKnown(String text) {
        return of(text) == NEW || NAMES_OF_ALL.contains(text.toLowerCase(Locale.ROOT));
    }

    /** The name in the table and on the wire. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
