package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiveRealmTest {
    private static final String CONFIGURATION = """
        {"undertow": {"application-security-domain": {
           "other": {"security-domain": "ApplicationDomain", "integrated-jaspi": null, "setting": null},
           "lockstep-jakarta-security": {"security-domain": "ApplicationDomain", "integrated-jaspi": false}}},
         "elytron": {
           "security-domain": {
             "ApplicationDomain": {"realms": [{"realm": "ApplicationRealm"}, {"realm": "local"}]},
             "ManagementDomain": {"realms": [{"realm": "ManagementRealm"}]}},
           "properties-realm": {"ApplicationRealm": {
             "users-properties": {"path": "application-users.properties", "relative-to": "jboss.server.config.dir"},
             "groups-properties": {"path": "application-roles.properties", "relative-to": "jboss.server.config.dir"}}}}}""";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ManagementRealm                        | operators                      | true
        application-users                      | staff-users                    | false
        application-roles                      | staff-roles                    | false
        jboss.server.config.dir                | secrets                        | false
        properties-realm                       | jdbc-realm                     | false
        "local"                                | "staff"                        | false
        "security-domain": "ApplicationDomain" | "security-domain": "Staff"     | false
        "integrated-jaspi": null               | "integrated-jaspi": true       | false
        "setting": null                        | "setting": {"single-sign-on": {"key-store": "keys"}} | false
        lockstep-jakarta-security              | shop                           | false
        undertow                               | none                           | false
        elytron                                | none                           | false
        """)
    void isFoundOnlyWhileApplicationsCheckCallersAsInANewArchive(String original, String changed, boolean expected) {
        ModelNode server = ModelNode.fromJSONString(CONFIGURATION.replace(original, changed));

        assertEquals(expected, ArchiveRealm.of(server.get("undertow"), server.get("elytron"), folder).isPresent());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        '#$REALM_NAME=ApplicationRealm$', '',
        '#disabled=2a09', '#disabled=clerk',
        zoë=2a09, '', zoë
        cn\\=ada=2a09, '', cn=ada
        '', bob=clerk, bob
        """)
    void readsTheUsersThatAnOperatorHasAdded(String password, String roles, String user) throws IOException {
        ArchiveRealm realm = with(password, roles);

        assertEquals(user == null ? Set.of() : Set.of(user), realm.users());
        assertEquals(user == null, realm.isEmpty());
    }

    @Test
    void isNotEmptyIfItCannotTell() throws IOException {
        assertFalse(new ArchiveRealm(folder.resolve("missing")).isEmpty());
        assertFalse(with("office\\ursula=2a09", "").isEmpty());
    }

    private ArchiveRealm with(String password, String roles) throws IOException {
        Files.writeString(folder.resolve("application-users.properties"), "\n" + password + "\r\n");
        Files.writeString(folder.resolve("application-roles.properties"), "\n" + roles + "\r\n");
        return new ArchiveRealm(folder);
    }
}
