package dev.lockstep.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Prepares the start of a Payara Micro, which would listen on all addresses. */
public final class PayaraMicro {
    private PayaraMicro() {}

    /** A copy of {@code server-config/payara} that binds the HTTP listener to the loopback address. */
    public static Path scriptsForLoopback() {
        Path copy = Path.of(System.getProperty("test.build.directory"), "server-config");
        Folders.copy(Path.of(System.getProperty("test.project.directory"), "server-config"), copy);
        try {
            return Files.writeString(copy.resolve("payara/micro.asadmin"),
                "set configs.config.server-config.network-config.network-listeners.network-listener.http-listener.address=127.0.0.1\n",
                StandardOpenOption.APPEND).getParent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
