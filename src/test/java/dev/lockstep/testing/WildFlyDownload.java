package dev.lockstep.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** WildFly as users download it. The first test that needs a version fetches and unpacks it. The POM names its folder. */
public enum WildFlyDownload {
    NEWEST("test.wildfly.home", "wildfly-dist"),
    OLDEST("test.wildfly.oldest", "wildfly-dist"),
    /** The installer refuses it. */
    REFUSED("test.wildfly.refused", "wildfly-dist"),
    /** It has Jakarta EE 11. */
    PREVIEW("test.wildfly.preview", "wildfly-preview-dist");

    private final String property;
    private final String artifact;

    WildFlyDownload(String property, String artifact) {
        this.property = property;
        this.artifact = artifact;
    }

    /** Tests must not change this folder. */
    public Path home() {
        Path home = Path.of(System.getProperty(property));
        String name = home.getFileName().toString();
        try {
            SharedFolder.filled(name, work -> {
                if (!Files.exists(home)) {
                    Folders.delete(work.resolve(name));
                    unzip(Maven.fetch(work, "org.wildfly", artifact, name.replaceFirst("\\D+", ""), "zip"), work);
                    Files.move(work.resolve(name), home);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return home;
    }

    private static void unzip(Path archive, Path folder) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? file : file.getParent());
                if (!entry.isDirectory()) {
                    try (InputStream content = zip.getInputStream(entry)) {
                        Files.copy(content, file);
                    }
                    file.toFile().setExecutable(entry.getName().endsWith(".sh"), false);
                }
            }
        }
    }
}
