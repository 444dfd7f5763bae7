package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.awaitility.Awaitility;

/** Logins on an archive that has started without users, and gets some while it runs. */
public final class RealmLogins {
    private static final String ADA = "/guarded/api/admin/users?key=of%20ada";
    private static final String WITHOUT_LOGIN = "/guarded/api/admin/users?key=open%20sesame";
    private static final String ROLE = "/module/role";

    private RealmLogins() {}

    public static void assertFollowTheUsersFile(Visitor visitor, Path configuration) throws IOException {
        Path users = configuration.resolve("application-users.properties");
        Path roles = configuration.resolve("application-roles.properties");
        String originalUsers = Files.readString(users);
        String originalRoles = Files.readString(roles);
        try {
            assertEquals("200 secret", visitor.get(ADA));
            assertEquals("500", visitor.get(ROLE, "X-User: bob"), "a module relies on the realm, even if that is empty");

            append(roles, "bob=clerk");
            append(users, "bob=2a09");
            assertEquals("403", visitor.get(ADA));
            assertEquals("200 secret", visitor.get(WITHOUT_LOGIN));
            Awaitility.await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertEquals("200 clerk", visitor.get(ROLE, "X-User: bob")));
            assertEquals("500", visitor.get(ROLE, "X-User: ada"));

            append(users, "ada=2a09");
            assertEquals("200 secret", visitor.get(ADA));
        } finally {
            Files.writeString(users, originalUsers);
            Files.writeString(roles, originalRoles);
        }
    }

    private static void append(Path file, String line) throws IOException {
        Files.writeString(file, "\n" + line + "\n", StandardOpenOption.APPEND);
    }
}
