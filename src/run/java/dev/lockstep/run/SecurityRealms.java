package dev.lockstep.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds out whether an operator has given the server users. Applications may then rely on it to know a caller and the caller's roles. */
@NullMarked
final class SecurityRealms {
    private static final Pattern USER = Pattern.compile("(?m)^\\h*[^#\\s].*=");
    private static final Pattern ADDED_REALM = Pattern.compile(
        "<(?!identity-realm name=\"local\"|properties-realm name=\"(Application|Management)Realm\")[\\w-]+-realm\\s+name=");

    private SecurityRealms() {
    }

    static boolean haveUsersIn(Path serverFolder) throws IOException {
        Path configuration = serverFolder.resolve("configuration");
        return contains(configuration.resolve("application-users.properties"), USER)
            || contains(configuration.resolve("standalone.xml"), ADDED_REALM);
    }

    private static boolean contains(Path file, Pattern pattern) throws IOException {
        return Files.isReadable(file) && pattern.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find();
    }
}
