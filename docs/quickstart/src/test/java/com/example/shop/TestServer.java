package com.example.shop;

import dev.lockstep.testkit.EmbeddedLockstep;
import org.jboss.arquillian.container.spi.event.SetupContainer;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.LoadableExtension;

/** Starts Lockstep and PostgreSQL for the container {@code test-server} of arquillian.xml. They stop when the tests end. */
public class TestServer implements LoadableExtension {
    @Override
    public void register(ExtensionBuilder builder) {
        builder.observer(TestServer.class);
    }

    /** Runs before Arquillian reads the container's configuration. */
    public void start(@Observes(precedence = 1) SetupContainer event) {
        if (event.getContainerName().equals("test-server")) {
            int port = new EmbeddedLockstep().managementPort();
            event.getContainer().getContainerConfiguration().overrideProperty("managementPort", Integer.toString(port));
        }
    }
}
