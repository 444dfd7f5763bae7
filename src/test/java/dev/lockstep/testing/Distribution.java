package dev.lockstep.testing;

import java.nio.file.Path;

/** The archive that {@code mvn package} makes. */
public final class Distribution {
    private static Path home;

    private Distribution() {}

    /** Unpacks it once, into a folder with a space in its name. */
    public static synchronized Path unpacked() {
        if (home == null) {
            Path folder = Path.of(System.getProperty("test.build.directory"), "unpacked archive");
            Folders.delete(folder);
            folder.toFile().mkdirs();
            Programs.assertSucceeds("tar", "-xzf", System.getProperty("test.distribution"), "-C", folder, "--strip-components=1");
            home = folder;
        }
        return home;
    }
}
