package dev.lockstep.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerCacheTest {
    @TempDir
    private Path root;

    private Path program(String entry, String text) throws InterruptedException {
        return new ServerCache(root).findOrCreate(entry, folder -> Files.writeString(folder.resolve("program"), text)).resolve("program");
    }

    @Test
    void anEntryIsReusedUntilItIsDamaged() throws Exception {
        Path program = program("a", "first");
        assertEquals("first", Files.readString(program("a", "second")));
        Files.writeString(program, "fir");
        assertEquals("third", Files.readString(program("a", "third")));
        Files.delete(program);
        assertEquals("fourth", Files.readString(program("a", "fourth")));
    }

    @Test
    void ofTwoBuildsTheFasterOneWins() throws Exception {
        Path content = new ServerCache(root).findOrCreate("a", folder -> {
            Files.writeString(folder.resolve("program"), "slower");
            program("a", "faster");
        });
        assertEquals("faster", Files.readString(content.resolve("program")));
        assertEquals(Set.of("a"), Set.of(root.toFile().list()));
    }

    @Test
    void aFailureLeavesNothing() throws Exception {
        assertNull(new ServerCache(root).findOrCreate("a", folder -> {
            Files.writeString(folder.resolve("program"), "half");
            throw new IOException("No space left on device");
        }));
        assertEquals(Set.of(), Set.of(root.toFile().list()));
    }

    @Test
    void aNewEntryRemovesThoseUnusedForAWeek() throws Exception {
        Set<String> entries = Set.of("167", "169", "500");
        for (String hours : entries) {
            program(hours, "");
        }
        for (String hours : entries) {
            Files.setLastModifiedTime(root.resolve(hours), FileTime.from(Instant.now().minus(Duration.ofHours(Long.parseLong(hours)))));
        }
        program("500", "");
        program("new", "");
        assertEquals(Set.of("167", "500", "new"), Set.of(root.toFile().list()));
    }
}
