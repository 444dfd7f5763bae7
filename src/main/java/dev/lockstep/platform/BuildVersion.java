package dev.lockstep.platform;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** What this build is, as the build wrote it into the application. */
public final class BuildVersion {
    /** The format of the data that this build writes; docs/upgrading.md lists them. */
    public static final int DATA_FORMAT = 12;

    private static final Properties BUILD = read();

    private BuildVersion() {}

    /** The version of the application. */
    public static String application() {
        return BUILD.getProperty("application");
    }

    /** The commit that was built, or {@code unknown} if the build had no git repository and was not told. */
    public static String commit() {
        String commit = BUILD.getProperty("commit", "");
        return commit.isEmpty() || commit.startsWith("${") ? "unknown" : commit;
    }

    private static Properties read() {
        Properties properties = new Properties();
        try (InputStream in = BuildVersion.class.getResourceAsStream("version.properties")) {
            properties.load(in);
            return properties;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
