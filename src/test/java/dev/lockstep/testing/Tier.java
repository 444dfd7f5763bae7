package dev.lockstep.testing;

/** CI shows each behavior once. {@code -Prepetitions} and {@code -Dit.test} repeat it with other versions, frameworks and sizes. */
public final class Tier {
    private Tier() {}

    /** Whether a test runs all its variants, and its largest size. */
    public static boolean repeats() {
        return Boolean.getBoolean("test.repeats");
    }

    /** Whether this is plain {@code mvn verify}. */
    public static boolean isQuick() {
        return "default".equals(System.getProperty("test.tier"));
    }
}
