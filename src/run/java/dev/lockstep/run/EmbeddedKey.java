package dev.lockstep.run;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The key for payloads that lies beside the password of the embedded database. It is no setting, so it never counts as a given key. */
@NullMarked
final class EmbeddedKey {
    private static final int KEY_BYTES = 32;

    private EmbeddedKey() {
    }

    /** Makes the key if it is missing and needed, and returns the option that names its file to the server. The folder must be locked. */
    static Optional<String> provide(Settings settings) throws IOException {
        Path file = Path.of(settings.text(Setting.DATA_DIR), "encryption-key").toAbsolutePath();
        if (Files.notExists(file) && !settings.isGiven(Setting.ENCRYPTION_KEY) && !settings.flag(Setting.ENCRYPTION_REQUIRED)) {
            byte[] key = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(key);
            // only its owner can read a temporary file, and a crash leaves no half of a key
            Path unfinished = Files.createTempFile(file.getParent(), "key", null);
            Files.writeString(unfinished, HexFormat.of().formatHex(key), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        }
        return Files.notExists(file) ? Optional.empty() : Optional.of("-Dlauncher.key-file=" + file);
    }
}
