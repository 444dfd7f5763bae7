package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityRealmsTest {
    private static final String CONFIGURATION = """
        <server xmlns="urn:jboss:domain:20.0">
          <security-domain name="ApplicationDomain"><realm name="ApplicationRealm"/><realm name="local"/></security-domain>
          <security-domain name="ManagementDomain"><realm name="ManagementRealm"/></security-domain>
          <properties-realm name="ApplicationRealm">
            <users-properties path="application-users.properties" relative-to="jboss.server.config.dir"/>
          </properties-realm>
          <application-security-domain name="other" security-domain="ApplicationDomain" integrated-jaspi="${launcher.has-users:false}"/>
        </server>""";

    @TempDir
    private Path server;
    private Path folder;

    @BeforeEach
    void unpack() throws IOException {
        folder = Files.createDirectory(server.resolve("configuration"));
        Files.writeString(folder.resolve("standalone.xml"), CONFIGURATION);
        Files.createFile(folder.resolve("application-users.properties"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        application-users.properties, '#$REALM_NAME=ApplicationRealm$', false
        application-users.properties, '#disabled=2a09', false
        application-users.properties, zoë=2a09, true
        mgmt-users.properties, admin=2a09, false
        """)
    void findsUsersThatAnOperatorHasAdded(String file, String line, boolean expected) throws IOException {
        Files.writeString(folder.resolve(file), "\n" + line + "\r\n");

        assertEquals(expected, SecurityRealms.mayHaveUsers(server, List.of()));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        application-users, staff-users, true
        jboss.server.config.dir, secrets, true
        properties-realm, jdbc-realm, true
        name="local", name="staff", true
        security-domain="ApplicationDomain", security-domain="ManagementDomain", true
        </server>, '', true
        ManagementRealm, operators, false
        """)
    void expectsUsersWhereverElseApplicationsLookForThem(String original, String changed, boolean expected) throws IOException {
        Files.writeString(folder.resolve("standalone.xml"), CONFIGURATION.replace(original, changed));

        assertEquals(expected, SecurityRealms.mayHaveUsers(server, List.of()));
    }

    @ParameterizedTest
    @CsvSource({"-c, true", "--server-config=own.xml, true", "--read-only-server-config=/etc/own.xml, true", "--yaml=realms.yml, true",
        "-Djboss.server.config.dir=/etc/wildfly, true", "-client, false", "-Djboss.server.log.dir=/var/log, false"})
    void expectsUsersInAnotherConfiguration(String word, boolean expected) {
        assertEquals(expected, SecurityRealms.mayHaveUsers(server, List.of("-Xmx1g", word)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"standalone.xml", "application-users.properties"})
    void expectsUsersIfItCannotTell(String file) throws IOException {
        Files.delete(folder.resolve(file));

        assertTrue(SecurityRealms.mayHaveUsers(server, List.of()));
    }
}
