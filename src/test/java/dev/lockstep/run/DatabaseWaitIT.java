package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the launcher holds the server back. DerivedImageIT shows the whole start. */
@NullMarked
class DatabaseWaitIT {
    @Test
    void waitsForAClosedPort() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            String url = "jdbc:postgresql://127.0.0.1:" + notListening.getLocalPort() + "/shop";

            assertTrue(DatabaseWait.outage(Settings.of(Map.of("LOCKSTEP_PG_URL", url))).isPresent());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "_missing", "?password=wrong", "?socketFactory=only.in.TheServer", "?password=%zz"})
    void leavesAllElseToTheServer(String endOfUrl) {
        TestDatabase database = TestDatabase.create("database_wait");
        Settings settings = Settings.of(Map.of("LOCKSTEP_PG_URL", database.url() + endOfUrl, "LOCKSTEP_PG_PASSWORD", database.password()));

        assertEquals(Optional.empty(), DatabaseWait.outage(settings));
    }

    @ParameterizedTest
    @CsvSource({"deployments/shop.war, persistence.xml, true", "data/content/ab/cd/content, persistence.xml, true",
        "deployments/shop.war, beans.xml, false", "deployments/lockstep.war, persistence.xml, false",
        "deployments/shop.war.old, persistence.xml, false", "data/content/12/34/content, persistence.xml, false"})
    void waitsOnlyForAnApplicationWithAPersistenceUnit(String file, String descriptor, boolean expected, @TempDir Path server)
            throws IOException {
        Files.writeString(Files.createDirectories(server.resolve("configuration")).resolve("standalone.xml"),
            "<deployment name=\"shop.war\"><content sha1=\"abcd\"/></deployment>");
        Files.createDirectories(server.resolve(file).getParent());
        ShrinkWrap.create(WebArchive.class)
            .addAsLibrary(ShrinkWrap.create(JavaArchive.class, "entities.jar").addAsManifestResource(new StringAsset(""), descriptor))
            .as(ZipExporter.class).exportTo(server.resolve(file).toFile());

        assertEquals(expected, PersistenceUnits.areDeployedIn(server));
    }
}
