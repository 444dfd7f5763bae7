package com.example.shop;

import dev.lockstep.testkit.EmbeddedLockstep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jboss.arquillian.container.spi.event.SetupContainer;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.jboss.arquillian.test.spi.event.suite.AfterClass;

/** Starts Lockstep and PostgreSQL for the container {@code test-server} of arquillian.xml. They stop when the tests end. */
public class TestServer implements LoadableExtension {
    private EmbeddedLockstep lockstep;

    @Override
    public void register(ExtensionBuilder builder) {
        builder.observer(TestServer.class);
    }

    /** Runs before Arquillian reads the container's configuration. */
    public void start(@Observes(precedence = 1) SetupContainer event) {
        if (event.getContainerName().equals("test-server")) {
            lockstep = new EmbeddedLockstep();
            int port = lockstep.managementPort();
            event.getContainer().getContainerConfiguration().overrideProperty("managementPort", Integer.toString(port));
        }
    }

    /** The server's log has the exceptions of handlers, and is deleted with the server. */
    public void keepLog(@Observes AfterClass event) throws IOException {
        if (lockstep != null) {
            Files.copy(lockstep.log(), Path.of("target/lockstep.log"), StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
