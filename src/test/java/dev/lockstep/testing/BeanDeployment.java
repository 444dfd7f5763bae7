package dev.lockstep.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** An application with message-driven beans, and the resource adapter, which a server has only if the launcher starts it. */
public final class BeanDeployment {
    private final Path application;

    public BeanDeployment(WebArchive beans) {
        try {
            application = Files.createDirectories(Path.of(System.getProperty("test.build.directory"), "beans")).resolve(beans.getName());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        beans.as(ZipExporter.class).exportTo(application.toFile(), true);
    }

    public ServerProcess into(ServerProcess node) {
        return node.deploying(Path.of(System.getProperty("test.war")).resolveSibling("lockstep-jms.rar")).deploying(application);
    }
}
