package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedKeyTest {
    private static final String GIVEN = "0f".repeat(32);

    @TempDir
    private Path folder;

    @Test
    void isMadeOnceForItsOwnerAndKeptBesideAGivenKey() throws IOException {
        Path file = folder.resolve("encryption-key");
        Optional<String> option = Optional.of("-Dlauncher.key-file=" + file);

        assertEquals(option, provide("", false));
        String key = Files.readString(file);
        assertTrue(key.matches("\\p{XDigit}{64}"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));

        assertEquals(option, provide("", false));
        assertEquals(option, provide(GIVEN, true));
        assertEquals(key, Files.readString(file));
    }

    @Test
    void isNotMadeIfAKeyIsGivenOrRequired() throws IOException {
        assertEquals(Optional.empty(), provide(GIVEN, false));
        assertEquals(Optional.empty(), provide("", true));
        assertEquals(0, folder.toFile().list().length);
    }

    private Optional<String> provide(String key, boolean isRequired) throws IOException {
        return EmbeddedKey.provide(Settings.of(Map.of("LOCKSTEP_DATA_DIR", folder.toString(), "LOCKSTEP_ENCRYPTION_KEY", key,
            "LOCKSTEP_ENCRYPTION_REQUIRED", Boolean.toString(isRequired))));
    }
}
