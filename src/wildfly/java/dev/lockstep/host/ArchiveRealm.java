package dev.lockstep.host;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.NullMarked;

/** The application users of the archive's own security realm, which are listed in two files. */
@NullMarked
final class ArchiveRealm {
    /** Undertow's default security domain, which admits only the realm's users. */
    static final String CHECKED_DOMAIN = "other";
    /** Its copy in archive.cli, which admits any caller whom an application has logged in. */
    static final String UNCHECKED_DOMAIN = "lockstep-jakarta-security";
    static final String FOLDER = "jboss.server.config.dir";

    private static final String USERS_FILE = "application-users.properties";
    private static final String ROLES_FILE = "application-roles.properties";
    private static final String ELYTRON_DOMAIN = "ApplicationDomain";
    private static final String REALM = "ApplicationRealm";

    private final Path folder;

    ArchiveRealm(Path folder) {
        this.folder = folder;
    }

    /** Whether archive.cli has configured the server. */
    static boolean isArchive(ModelNode undertow) {
        return undertow.hasDefined("application-security-domain", UNCHECKED_DOMAIN);
    }

    /** Finds none on another server, or if the operator has changed how applications check their callers. */
    static Optional<ArchiveRealm> of(ModelNode undertow, ModelNode elytron, Path folder) {
        ModelNode checked = undertow.get("application-security-domain", CHECKED_DOMAIN);
        ModelNode realms = elytron.get("security-domain", ELYTRON_DOMAIN, "realms");
        ModelNode files = elytron.get("properties-realm", REALM);
        boolean isUnchanged = isArchive(undertow)
            && checked.get("security-domain").asString().equals(ELYTRON_DOMAIN)
            && checked.keys().stream().filter(checked::hasDefined).count() == 1
            && realms.asListOrEmpty().stream().map(realm -> realm.get("realm").asString()).toList().equals(List.of(REALM, "local"))
            && names(files.get("users-properties"), USERS_FILE) && names(files.get("groups-properties"), ROLES_FILE);
        return isUnchanged ? Optional.of(new ArchiveRealm(folder)) : Optional.empty();
    }

    private static boolean names(ModelNode setting, String file) {
        return setting.get("path").asString().equals(file) && setting.get("relative-to").asString().equals(FOLDER);
    }

    /** A file that cannot be read may have users. */
    boolean isEmpty() {
        try {
            return users().isEmpty();
        } catch (IOException | IllegalArgumentException unreadable) {
            return false;
        }
    }

    /** The names that the files have now. A user needs no password, so roles alone make one. */
    Set<String> users() throws IOException {
        Properties users = new Properties();
        for (String file : List.of(USERS_FILE, ROLES_FILE)) {
            users.load(new StringReader(new String(Files.readAllBytes(folder.resolve(file)), StandardCharsets.UTF_8)));
        }
        return users.stringPropertyNames();
    }
}
