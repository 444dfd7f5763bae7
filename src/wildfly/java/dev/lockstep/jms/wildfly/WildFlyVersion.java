package dev.lockstep.jms.wildfly;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.as.controller.client.ModelControllerClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The major version of a WildFly. It follows from that of WildFly Core, which also products with numbers of their own are built on.
 *
 * @param major 0 if it is unknown
 */
@NullMarked
public record WildFlyVersion(int major) {
    private static final int OLDEST = 35;
    private static final int NEWEST = 39;
    private static final int AHEAD_OF_CORE = 8;
    public static final String SUPPORTED = "WildFly " + OLDEST + " to " + NEWEST;

    /** Of the WildFly whose modules this JVM has. */
    public static WildFlyVersion current() {
        return ofCore(ModelControllerClient.class.getPackage().getImplementationVersion());
    }

    public static WildFlyVersion ofCore(@Nullable String version) {
        Matcher core = Pattern.compile("(\\d{1,4})\\..*").matcher(String.valueOf(version));
        return new WildFlyVersion(core.matches() ? Integer.parseInt(core.group(1)) + AHEAD_OF_CORE : 0);
    }

    public boolean isTooOld() {
        return major != 0 && major < OLDEST;
    }

    public boolean isSupported() {
        return major >= OLDEST && major <= NEWEST;
    }

    @Override
    public String toString() {
        return major == 0 ? "a WildFly of unknown version" : "WildFly " + major;
    }
}
