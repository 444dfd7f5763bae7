package dev.lockstep.testing;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A folder of {@code target} that is filled once in each build, by the first fork that needs it. */
public final class SharedFolder {
    /** Fills the folder, which may still contain files from an earlier build. */
    public interface Filler {
        void fill(Path folder) throws IOException, InterruptedException;
    }

    private SharedFolder() {}

    /** Waits if another fork is filling it. */
    public static synchronized Path filled(String name, Filler filler) throws IOException, InterruptedException {
        Path target = Path.of(System.getProperty("test.war")).getParent();
        Path folder = Files.createDirectories(target.resolve("it-shared").resolve(name));
        Path mark = folder.resolveSibling(name + ".filled");
        Path lockFile = folder.resolveSibling(name + ".lock");
        try (FileChannel file = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
             FileLock lock = file.lock()) {
            // each build begins by writing build.properties
            if (mark.toFile().lastModified() <= target.resolve("build.properties").toFile().lastModified()) {
                filler.fill(folder);
                Files.writeString(mark, name);
            }
        }
        return folder;
    }
}
