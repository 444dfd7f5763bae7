package dev.lockstep.documents;

import static dev.lockstep.documents.ExampleBuild.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.BuildVersion;
import dev.lockstep.testing.LockstepArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Builds the libraries for applications and the project in docs/quickstart, whose own tests run beside Lockstep. */
@ArquillianTest
class QuickstartIT {
    private static final String ALL_PASSED = "Tests run: 4, Failures: 0, Errors: 0, Skipped: 0";

    private static ExampleBuild build;

    @BeforeAll
    static void copy() throws IOException {
        build = new ExampleBuild("quickstart");
    }

    @Deployment(testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.plain();
    }

    @Test
    @Tag("release")
    void passesItsTestBesideLockstep() throws IOException, InterruptedException {
        Path server = Path.of(System.getProperty("test.server.log"));
        int logged = read(server).length();

        String log = build.verify(System.getProperty("test.quickstart.options").split(" "));
        // the shop makes the first push, in its own naming context
        assertFalse(read(server).substring(logged).contains("an action after a commit failed"), () -> read(server).substring(logged));
        assertTrue(log.contains("ShopIT"));
        assertTrue(log.contains(ALL_PASSED), log);
        for (String library : List.of("api", "client", "jms", "spring", "testkit")) {
            String name = "lockstep-" + library.replace("spring", "spring-boot-starter") + "-" + BuildVersion.application();
            for (String content : List.of("", "-sources", "-javadoc")) {
                Path jar = build.lockstep().resolve("src/" + library + "/target/" + name + content + ".jar");
                assertTrue(Files.exists(jar), jar.toString());
            }
            assertDescribesItself(build.lockstep().resolve("src/" + library + "/target/" + name + ".jar"));
        }
        String bom = read(build.lockstep().resolve("src/bom/target/flat.pom"));
        assertTrue(bom.contains("lockstep-client") && bom.contains("<version>" + BuildVersion.application() + "<"), bom);
        assertFalse(bom.contains("jackson") || bom.contains("${revision}"), bom);
    }

    /** The archive stands in for the jar of the test server, which would have to be installed. */
    @Test
    @DisabledIfSystemProperty(named = "test.server", matches = "payara")
    @Tag("release")
    void startsLockstepForItsTests() throws IOException, InterruptedException {
        String log = build.verifyExample("-Dlockstep.archive=" + System.getProperty("test.distribution"));
        assertTrue(log.contains(ALL_PASSED), log);
    }

    private static void assertDescribesItself(Path library) throws IOException {
        try (JarFile jar = new JarFile(library.toFile())) {
            Attributes manifest = jar.getManifest().getMainAttributes();
            String derivedName = library.getFileName().toString().replaceFirst("-\\d.*", "").replace('-', '.');
            assertEquals(derivedName, manifest.getValue("Automatic-Module-Name"));
            assertEquals(BuildVersion.application(), manifest.getValue("Implementation-Version"));
            assertNotNull(jar.getEntry("META-INF/LICENSE"), library.toString());
        }
    }
}
