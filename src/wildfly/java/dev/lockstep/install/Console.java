package dev.lockstep.install;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Where a browser finds the console. */
@NullMarked
final class Console {
    private Console() {
    }

    /**
     * Empty if Lockstep does not listen, or is not deployed.
     *
     * @param binding the run-time attributes of Lockstep's socket binding, whose bound port includes the server's port offset
     * @param web those of its web application
     */
    static Optional<String> address(Model binding, Model web) {
        if (!binding.at("bound-port").exists() || !web.exists()) {
            return Optional.empty();
        }
        String address = binding.text("bound-address");
        String host = address.matches("[0.:]+") ? "localhost" : address.contains(":") ? "[" + address + "]" : address;
        return Optional.of("http://" + host + ":" + binding.text("bound-port") + web.text("context-root").replaceFirst("/*$", "/"));
    }
}
