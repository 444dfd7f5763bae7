package dev.lockstep.platform.security;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Without {@code JWT_ENABLED} a node is open to every caller. It may be so only on its own machine, and if nothing suggests otherwise. */
@NullMarked
final class OpenNode {
    /** Every Payara sets this property. */
    private static final String PAYARA = "com.sun.aas.instanceRoot";

    private OpenNode() {
    }

    /** @throws IllegalStateException if the node would be open although nobody has chosen that */
    static void check(Settings settings) {
        if (settings.isGiven(Setting.JWT_ENABLED)) {
            return;
        }
        for (Setting key : List.of(Setting.JWT_SECRET, Setting.JWT_PUBLIC_KEY, Setting.JWT_JWKS_URL)) {
            if (settings.isGiven(key)) {
                throw refusal(key + " is set, but JWT_ENABLED is not");
            }
        }
        // it ignores the setting for the address, and does not report all its listeners
        if (System.getProperty(PAYARA) != null) {
            throw refusal("Payara listens on all addresses by default, but JWT_ENABLED is not set");
        }
        String address = settings.text(Setting.BIND_ADDRESS);
        if (!isLoopback(address)) {
            throw refusal("This node listens on " + address + ", but JWT_ENABLED is not set");
        }
    }

    private static boolean isLoopback(String address) {
        try {
            return InetAddress.getByName(address).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static IllegalStateException refusal(String cause) {
        return new IllegalStateException(cause + ", so every caller could read, push and delete everything. Set JWT_ENABLED=true to"
            + " require tokens, or JWT_ENABLED=false if the node is meant to be open (docs/security.md)");
    }
}
