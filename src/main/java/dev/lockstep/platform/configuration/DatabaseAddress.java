package dev.lockstep.platform.configuration;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Refuses an address that the driver cannot read, before anything connects: the driver and the pool would log it with its password. */
@NullMarked
public final class DatabaseAddress {
    private static final Pattern URL = Pattern.compile("jdbc:postgresql:(?://([^/?@]*)/|//(?=\\?|$)|/|)[^/?]*(\\?.*)?");
    private static final Pattern HOST = Pattern.compile("(?:\\[[^\\]]*]|[^:/@]*)(?::(\\d{1,5}))?");
    private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final int MAX_PORT = 65_535;

    private DatabaseAddress() {
    }

    /** Throws an {@link IllegalStateException} that does not quote the address. */
    public static void check(GivenSettings settings) {
        if (settings.isGiven(Setting.PG_URL) && !isReadable(settings.text(Setting.PG_URL))) {
            throw new IllegalStateException("LOCKSTEP_PG_URL must have the form jdbc:postgresql://host:5432/database, beside "
                + "LOCKSTEP_PG_USER and LOCKSTEP_PG_PASSWORD. Lockstep's launchers also read postgres://user:password@host:5432/database");
        }
        if (!settings.isGiven(Setting.PG_URL) && settings.text(Setting.PG_HOST).matches(".*[/@].*")) {
            throw new IllegalStateException("LOCKSTEP_PG_HOST must be the name of a host; a URL belongs into LOCKSTEP_PG_URL");
        }
    }

    private static boolean isReadable(String text) {
        Matcher url = URL.matcher(text);
        return url.matches() && (url.group(2) == null || !BROKEN_ESCAPE.matcher(url.group(2)).find())
            && (url.group(1) == null || Stream.of(url.group(1).split(",", -1)).allMatch(DatabaseAddress::isHost));
    }

    private static boolean isHost(String text) {
        Matcher host = HOST.matcher(text);
        int port = !host.matches() ? 0 : Integer.parseInt(Objects.requireNonNullElse(host.group(1), "5432"));
        return port >= 1 && port <= MAX_PORT;
    }
}
