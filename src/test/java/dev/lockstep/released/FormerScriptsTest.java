package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The deprecated scripts are made of the current ones. They are copies because neither server lets a script include another. */
class FormerScriptsTest {
    private static final Path SCRIPTS = Path.of("server-config");

    @Test
    void serverCliMakesADedicatedServer() throws IOException {
        assertMade("server.cli", "# Deprecated: use lockstep.cli and dedicated-server.cli, of which FormerScriptsTest makes this file.\n"
            + "reload --start-mode=admin-only\n" + commands("lockstep.cli") + commands("dedicated-server.cli")
            + "reload --start-mode=normal\n");
    }

    @Test
    void postBootConfiguresAPayaraMicroByItsOwnVariables() throws IOException {
        String database = commands("payara/database.asadmin").replaceAll("LOCKSTEP_PG_(URL|USER|PASSWORD)", "DATABASE_$1")
            .replace("${lockstep.pool.max}", "${ENV=LOCKSTEP_POOL_MAX:32}");
        // Hazelcast is already running after the boot
        String micro = commands("payara/micro.asadmin").replaceAll("set hazelcast.*\n", "");

        assertMade("payara/post-boot.asadmin",
            "# Deprecated: use database.asadmin and micro.asadmin, of which FormerScriptsTest makes this file.\n" + database
                + "set resources.jdbc-resource.jdbc/__default.pool-name=LockstepPool\n" + micro);
    }

    private static String commands(String script) throws IOException {
        return Files.readAllLines(SCRIPTS.resolve(script)).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
            .collect(Collectors.joining("\n", "", "\n"));
    }

    private static void assertMade(String name, String content) throws IOException {
        Path script = SCRIPTS.resolve(name);
        Path made = Files.writeString(Path.of("target").resolve(script.getFileName()), content);
        assertTrue(content.lines().toList().equals(Files.readAllLines(script)), "Out of date. Run: cp " + made + " " + script);
    }
}
