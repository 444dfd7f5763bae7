package dev.lockstep.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.ResourceAdapterArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** An application with message-driven beans, and the resource adapter that it needs on Lockstep's own server. */
public final class BeanDeployment {
    private static final String ADAPTER = "lockstep-jms.rar";
    /** Without a messaging subsystem, a deployment has to ask for the API of Jakarta Messaging. */
    private static final String MANIFEST = "Manifest-Version: 1.0\nDependencies: deployment.lockstep.war, jakarta.jms.api\n";
    /** Configures the adapter as the installer does on a stock WildFly. That server would take several times as long to start. */
    private static final String ACTIVATION = """
        <ironjacamar xmlns="http://www.ironjacamar.org/doc/schema">
          <transaction-support>NoTransaction</transaction-support>
          <connection-definitions>
            <connection-definition class-name="dev.lockstep.jms.adapter.ServerConnections" jndi-name="java:/jms/lockstep"/>
          </connection-definitions>
        </ironjacamar>""";

    private final Path adapter;
    private final Path application;

    public BeanDeployment(WebArchive beans) {
        Path built = Path.of(System.getProperty("test.war")).resolveSibling(ADAPTER);
        adapter = export(ShrinkWrap.createFromZipFile(ResourceAdapterArchive.class, built.toFile())
            .addAsManifestResource(new StringAsset(ACTIVATION), "ironjacamar.xml"), ADAPTER);
        application = export(beans, beans.getName());
    }

    public ServerProcess into(ServerProcess node) {
        return node.deploying(adapter).deploying(application).withDefaultAdapter(ADAPTER);
    }

    private static Path export(Archive<?> archive, String name) {
        try {
            Path file = Files.createDirectories(Path.of(System.getProperty("test.build.directory"), "beans")).resolve(name);
            archive.delete(JarFile.MANIFEST_NAME);
            archive.add(new StringAsset(MANIFEST), JarFile.MANIFEST_NAME).as(ZipExporter.class).exportTo(file.toFile(), true);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
