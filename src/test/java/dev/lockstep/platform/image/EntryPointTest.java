package dev.lockstep.platform.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.configuration.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The entry point of the image, with a launcher that only prepares and prints its environment. */
class EntryPointTest {
    private static final Path ENTRY_POINT = Path.of("server-config/image/lockstep");

    @TempDir
    private Path home;

    private List<String> settingsOfServer(Map<String, String> environment) throws IOException {
        Path bin = Files.createDirectories(home.resolve("bin"));
        Files.copy(ENTRY_POINT, bin.resolve("lockstep"));
        Files.copy(Path.of("server-config/environment.sh"), bin.resolve("environment.sh"));
        Files.writeString(bin.resolve("launcher"), "#!/bin/sh\n. \"${0%/*}/environment.sh\"\nenv\n").toFile().setExecutable(true);
        ProcessBuilder command = new ProcessBuilder("sh", bin.resolve("lockstep").toString()).redirectErrorStream(true);
        command.environment().keySet().removeIf(name -> name.startsWith("LOCKSTEP_"));
        command.environment().putAll(environment);
        String output = new String(command.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(1, output.lines().filter("LOCKSTEP_EMBEDDED=false"::equals).count(), "a container keeps no data");
        return output.lines().filter(line -> line.contains("LOCKSTEP_") && !line.equals("LOCKSTEP_EMBEDDED=false")).sorted().toList();
    }

    /** Otherwise a server does not start beside services called lockstep, lockstep-db or lockstep-pg. */
    @Test
    void ignoresWhatKubernetesSaysAboutServices() throws IOException {
        assertEquals(List.of("LOCKSTEP_BIND_ADDRESS=0.0.0.0", "LOCKSTEP_MANAGEMENT_PORT=9991", "LOCKSTEP_PG_HOST=db",
                "LOCKSTEP_PG_PASSWORD=a b://'$x"),
            settingsOfServer(Map.ofEntries(Map.entry("LOCKSTEP_MANAGEMENT_PORT", "9991"), Map.entry("LOCKSTEP_PG_HOST", "db"),
                Map.entry("LOCKSTEP_PG_PASSWORD", "a b://'$x"), Map.entry("LOCKSTEP_PG_PORT", "tcp://10.0.0.2:5432"),
                Map.entry("LOCKSTEP_PORT", "tcp://10.0.0.1:6632"), Map.entry("LOCKSTEP_PORT_6632_TCP", "tcp://10.0.0.1:6632"),
                Map.entry("LOCKSTEP_PORT_6632_TCP_ADDR", "10.0.0.1"), Map.entry("LOCKSTEP_SERVICE_HOST", "10.0.0.1"),
                Map.entry("LOCKSTEP_SERVICE_PORT", "6632"), Map.entry("LOCKSTEP_SERVICE_PORT_HTTP", "6632"),
                Map.entry("LOCKSTEP_DB_SERVICE_HOST", "10.0.0.3"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "postgres://app:secret@db/shop | db/shop | secret",
        "postgresql://app:p%40s%2Fs%25+$$@db:6000/shop?sslmode=require | db:6000/shop?sslmode=require | p@s/s%+$$",
        "postgres://app:a@b/c:d%zz*@a,b/shop?application_name=me@home | a,b/shop?ApplicationName=me@home | a@b/c:d%zz*",
        "\"postgres://app:%C3%BC?@db?channel_binding=require\" | db/?channelBinding=require | ü?"})
    void readsTheUrlsOfProviders(String url, String address, String password) throws IOException {
        assertEquals(List.of("LOCKSTEP_BIND_ADDRESS=0.0.0.0", "LOCKSTEP_PG_PASSWORD=" + password,
            "LOCKSTEP_PG_URL=jdbc:postgresql://" + address, "LOCKSTEP_PG_USER=app"), settingsOfServer(Map.of("LOCKSTEP_PG_URL", url)));
    }

    @Test
    void unwrapsEachSettingOfTheServer() throws IOException {
        List<String> names = Stream.of(Setting.values()).filter(setting -> setting.effect().contains("(the server's)"))
            .map(Setting::environmentVariable).toList();
        assertEquals(names.stream().map(name -> name + "=/a b").sorted().toList(),
            settingsOfServer(names.stream().collect(Collectors.toMap(name -> name, name -> "'/a b'\r"))));
    }

    @Test
    void dropsEmptySettingsAndKeepsAJdbcUrl() throws IOException {
        assertEquals(List.of("LOCKSTEP_BIND_ADDRESS=0.0.0.0", "LOCKSTEP_PG_URL=jdbc:postgresql://db/shop?user=a@b"),
            settingsOfServer(Map.of("LOCKSTEP_PORT", "", "LOCKSTEP_PG_URL", "jdbc:postgresql://db/shop?user=a@b")));
    }
}
