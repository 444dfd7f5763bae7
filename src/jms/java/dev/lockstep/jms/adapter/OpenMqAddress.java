package dev.lockstep.jms.adapter;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The address of the OpenMQ that Lockstep replaces. {@code install-jms} has the same rules for the factories of the server. */
@NullMarked
record OpenMqAddress(String host, String port) {
    private static final Pattern SYNTAX = Pattern.compile("(?:mq[a-z]*://)?([^:/]*)(?::(\\d+))?(?:/.*)?");
    private static final Set<String> THIS_MACHINE = Set.of("", "localhost", "127.0.0.1");
    private static final String DEFAULT_PORT = "7676";

    /** Reads {@code host:port}, with or without OpenMQ's scheme and service. Any other text counts as a host. */
    static OpenMqAddress of(String text) {
        Matcher parts = SYNTAX.matcher(text.strip().toLowerCase(Locale.ROOT));
        return parts.matches() ? new OpenMqAddress(parts.group(1), parts.group(2) == null ? DEFAULT_PORT : parts.group(2))
            : new OpenMqAddress(text, DEFAULT_PORT);
    }

    /** Whether this property of a connection factory leads to another broker. Payara takes a plain {@code localhost} for its own. */
    boolean differsFrom(String property, String value) {
        return switch (property.toLowerCase(Locale.ROOT)) {
            case "addresslist", "imqaddresslist", "messageserviceaddresslist", "connectionurl", "imqconnectionurl" ->
                !value.isBlank() && !value.equals("localhost")
                    && Stream.of(value.split(",", -1)).map(OpenMqAddress::of)
                        .anyMatch(one -> !isOwnHost(one.host) || !port.equals(one.port));
            case "imqbrokerhostname" -> !isOwnHost(of(value).host);
            case "imqbrokerhostport" -> !port.equals(value);
            default -> false;
        };
    }

    private boolean isOwnHost(String name) {
        return host.equals(name) || THIS_MACHINE.contains(name);
    }
}
