package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityRealmsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        application-users.properties, '#$REALM_NAME=ApplicationRealm$', false
        application-users.properties, '#disabled=2a09', false
        application-users.properties, zoë=2a09, true
        mgmt-users.properties, admin=2a09, false
        standalone.xml, <identity-realm name="local"/><properties-realm name="ApplicationRealm"/>, false
        standalone.xml, <mechanism-realm realm-name="ManagementRealm"/><realm name="local"/>, false
        standalone.xml, <jdbc-realm name="ApplicationRealm"/>, true
        standalone.xml, <properties-realm name="staff"/>, true
        """)
    void findsUsersAndRealmsThatAnOperatorHasAdded(String file, String line, boolean expected, @TempDir Path server) throws IOException {
        Files.writeString(Files.createDirectory(server.resolve("configuration")).resolve(file), "\n" + line + "\r\n");

        assertEquals(expected, SecurityRealms.haveUsersIn(server));
    }
}
