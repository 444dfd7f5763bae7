package dev.lockstep.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The file to which the embedded PostgreSQL appends its output, with one older file beside it. */
@NullMarked
final class PostgresLog {
    private final Path file;
    private final long limit;

    /** @param limit the number of bytes above which the file is full */
    PostgresLog(Path file, long limit) {
        this.file = file;
        this.limit = limit;
    }

    /**
     * Moves the end of a full log into the older file. PostgreSQL keeps the log open, so it is copied and emptied, and a line that is
     * written in between is lost. PostgreSQL's own rotation would never delete a file.
     */
    void rotateIfFull() {
        long length = length();
        if (length <= limit) {
            return;
        }
        try (InputStream content = Files.newInputStream(file)) {
            try {
                content.skipNBytes(length - limit);
                Files.copy(content, Path.of(file + ".1"), StandardCopyOption.REPLACE_EXISTING);
            } finally {
                // also if the disk has no room for the copy
                Files.write(file, new byte[0]);
            }
        } catch (IOException e) {
            System.out.println("Cannot keep the older lines of " + file + ": " + e);
        }
    }

    long length() {
        return file.toFile().length();
    }

    /** The errors that were logged since the file had this length. */
    String errorsSince(long length) {
        try (InputStream content = Files.newInputStream(file)) {
            content.skipNBytes(length);
            String errors = new String(content.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter(line -> line.matches(".*(FATAL|DETAIL|HINT|error): .*")).collect(Collectors.joining("; "));
            return errors.isEmpty() ? file + " may say why" : errors;
        } catch (IOException e) {
            return e.toString();
        }
    }
}
