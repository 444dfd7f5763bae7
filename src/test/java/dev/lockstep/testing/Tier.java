package dev.lockstep.testing;

/** CI shows each behavior once. {@code -Prelease} and {@code -Dit.test} repeat it with other versions, frameworks and sizes. */
public final class Tier {
    private Tier() {}

    /** Whether the tests with the tag {@code release} run. For variants of a test, which cannot have a tag. */
    public static boolean includesRelease() {
        return !"release".equals(System.getProperty("test.excluded"));
    }

    /** Whether this is plain {@code mvn verify}. */
    public static boolean isQuick() {
        return "default".equals(System.getProperty("test.tier"));
    }
}
