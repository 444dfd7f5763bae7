package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerFolderTest {
    @Test
    void anUpgradeKeepsTimersAndTheTransactionLog(@TempDir Path folder) throws IOException, InterruptedException {
        write(folder.resolve("old/standalone"), "configuration/old.xml", "deployments/old.war", "data/content/old");
        write(folder.resolve("new/standalone"), "configuration/new.xml", "deployments/new.war", "data/content/new");
        String work = folder.resolve("work").toString();
        try (ServerFolder old = ServerFolder.open(folder.resolve("old"), work)) {
            write(old.path(), "data/timer-service-data/timer", "data/tx-object-store/log", "data/content/by-cli", "tmp/vfs");
        }

        try (ServerFolder upgraded = ServerFolder.open(folder.resolve("new"), work); Stream<Path> files = Files.walk(upgraded.path())) {
            assertEquals(List.of("configuration/new.xml", "data/content/new", "data/timer-service-data/timer", "data/tx-object-store/log",
                    "deployments/new.war", "launcher.lock"),
                files.filter(Files::isRegularFile).map(file -> upgraded.path().relativize(file).toString()).sorted().toList());
        }
    }

    private static void write(Path folder, String... files) throws IOException {
        for (String file : files) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.writeString(folder.resolve(file), file);
        }
    }
}
