package dev.lockstep.run;

import dev.lockstep.platform.configuration.Setting;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** A variable such as {@code LOCKSTEP_PG_PASSWORD_FILE} names a file with the value of a setting. */
@NullMarked
final class SecretFiles {
    private SecretFiles() {}

    /** Returns the environment with the values in place of the files. */
    static Map<String, String> read(Map<String, String> environment) {
        Map<String, String> read = new HashMap<>(environment);
        for (Setting setting : Setting.values()) {
            for (String name : setting.names()) {
                String file = read.remove(name + "_FILE");
                if (file == null || file.isEmpty()) {
                    continue;
                }
                setting.names().stream().filter(other -> !read.getOrDefault(other, "").isEmpty()).findFirst().ifPresent(other -> {
                    throw new IllegalStateException("Both " + other + " and " + name + "_FILE are set; remove one");
                });
                read.put(name, content(name + "_FILE", Path.of(file)));
            }
        }
        return read;
    }

    private static String content(String variable, Path file) {
        String value;
        try {
            value = text(Files.readAllBytes(file)).replaceAll("\\A\\x{FEFF}|\r?\n\\z", "");
        } catch (IOException e) {
            throw new IllegalStateException(variable + " names a file that cannot be read as text: " + e, e);
        }
        if (value.isBlank()) {
            throw new IllegalStateException(variable + " names an empty file: " + file);
        }
        if (value.contains("\0") || !Charset.forName(System.getProperty("native.encoding")).newEncoder().canEncode(value)) {
            throw new IllegalStateException(variable + " names a file with a NUL, or with characters that need LC_ALL=C.UTF-8: " + file);
        }
        return value;
    }

    /** UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. Neither of its bytes occurs in UTF-8. */
    private static String text(byte[] bytes) throws CharacterCodingException {
        boolean isWide = bytes.length > 1 && Byte.toUnsignedInt(bytes[0]) + Byte.toUnsignedInt(bytes[1]) == 0xFE + 0xFF;
        return (isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    }
}
