package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A file of {@code src/test/resources/released}: what the latest release offers, one thing in each line. */
public record Baseline(String name) {
    List<String> lines() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/released", name));
    }

    /** Fails if something released is not offered. Writes the offer to {@code target/released}, as the baseline of the next release. */
    public void assertKeptBy(Collection<String> offer) throws IOException {
        assertKeptBy(offer, "Released and gone. If users gain by that, write the upgrade step, and delete these lines of " + name);
    }

    void assertKeptBy(Collection<String> offer, String advice) throws IOException {
        Set<String> offered = new TreeSet<>(offer);
        Files.write(Files.createDirectories(Path.of("target/released")).resolve(name), offered);
        List<String> released = lines();
        assertFalse(released.isEmpty(), name + " is empty");
        List<String> gone = released.stream().filter(line -> !offered.contains(line)).toList();
        assertTrue(gone.isEmpty(), () -> advice + ": " + String.join("\n", gone));
    }
}
