package dev.lockstep.run;

import dev.lockstep.platform.configuration.SecretFile;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.database.LoginDriver;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A variable such as {@code LOCKSTEP_PG_PASSWORD_FILE} names a file with the value of a setting. */
@NullMarked
final class SecretFiles {
    private SecretFiles() {}

    /** Returns the environment with the values in place of the files, and with what the driver needs to read its files again. */
    static Map<String, String> read(Map<String, String> environment, Consumer<String> warnings) {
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
                String value = content(name + "_FILE", Path.of(file));
                if (!value.equals(value.strip())) {
                    warnings.accept(name + "_FILE names a file that begins or ends with a space or a blank line, which is kept as part of "
                        + "the value: " + file);
                }
                read.put(name, value);
                // a pipe gives its content only once
                if ((setting == Setting.PG_USER || setting == Setting.PG_PASSWORD) && Files.isRegularFile(Path.of(file))) {
                    read.putAll(LoginDriver.variables(setting.name(), Path.of(file), value));
                }
            }
        }
        return read;
    }

    /** The names whose values come from files. */
    static Set<String> names(Map<String, String> environment) {
        return Stream.of(Setting.values()).flatMap(setting -> setting.names().stream())
            .filter(name -> !environment.getOrDefault(name + "_FILE", "").isEmpty()).collect(Collectors.toSet());
    }

    private static String content(String variable, Path file) {
        String value = SecretFile.read(variable, file);
        if (value.contains("\0") || !Charset.forName(System.getProperty("native.encoding")).newEncoder().canEncode(value)) {
            throw new IllegalStateException(variable + " names a file with a NUL, or with characters that need LC_ALL=C.UTF-8: " + file);
        }
        return value;
    }
}
