package dev.lockstep.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The environment variables that tests give their embedded server. */
@NullMarked
final class ServerSettings {
    private static final String FILE = "embedded-lockstep.properties";
    private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9_]*");
    /** Where the server listens and where it keeps its data, in all spellings. */
    private static final Pattern RESERVED = Pattern.compile("(LOCKSTEP_|QUEEN_)?((MANAGEMENT_|EMBEDDED_|PG_)?PORT|BIND_ADDR(ESS)?"
        + "|CONTEXT_ROOT|TLS_.*|EMBEDDED|(DATA|WORK)_DIR|PG_(URL|HOST|DATABASE|DB|USER|PASSWORD))(_FILE)?");

    private ServerSettings() {}

    static Map<String, String> read(ClassLoader resources) throws IOException {
        Properties given = new Properties();
        try (InputStream file = resources.getResourceAsStream(FILE)) {
            if (file != null) {
                given.load(new InputStreamReader(file, StandardCharsets.UTF_8));
            }
        }
        Map<String, String> settings = new HashMap<>();
        for (String name : given.stringPropertyNames()) {
            if (!VARIABLE.matcher(name).matches()) {
                throw new IllegalStateException(FILE + " takes environment variables such as LOCKSTEP_POOL_MAX, not " + name);
            }
            if (RESERVED.matcher(name).matches()) {
                throw new IllegalStateException(FILE + " must not set " + name + ": the extension chooses the address and the database");
            }
            settings.put(name, given.getProperty(name));
        }
        return settings;
    }
}
