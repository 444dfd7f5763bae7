package dev.lockstep.client.internal;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Interprets the answers of proxies and firewalls in front of the server. */
@NullMarked
public final class Gateways {
    private static final Set<String> REFUSALS =
        Set.of("http_400", "http_403", "http_406", "http_413", "http_415", "http_418", "http_422", "http_451");

    private Gateways() {
    }

    /** Whether gateways answer with this error code when they refuse a call for its size or content, and still pass other calls. */
    public static boolean refuseBodiesWith(String code) {
        return REFUSALS.contains(code);
    }
}
