package dev.lockstep.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the launcher tells the application before it stops the server. Each notice is an empty file in the server's folder. */
@NullMarked
public enum StopNotice {
    /** Health checks fail and connections are closed after their call, so that clients move to other nodes. Calls still work. */
    LEAVING,
    /** New calls are told to retry. */
    CLOSED;

    /** The system property that names the folder. A server without the launcher lacks it, and gets no notice. */
    public static final String FOLDER = "launcher.folder";
    /** Every request asks, so the answer is kept for this long. */
    public static final long SEEN_WITHIN_MILLIS = 100;

    private static final @Nullable String WATCHED = System.getProperty(FOLDER);

    private volatile boolean given;
    private volatile long nextLook = System.nanoTime();

    /** Whether this server has got the notice. */
    public boolean isGiven() {
        if (WATCHED != null && !given && System.nanoTime() - nextLook >= 0) {
            if (Files.exists(fileIn(Path.of(WATCHED)))) {
                given = true;
            }
            nextLook = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SEEN_WITHIN_MILLIS);
        }
        return given;
    }

    /** Gives the notice to the server that runs in this folder. */
    public void give(Path folder) throws IOException {
        Files.writeString(fileIn(folder), "");
    }

    /** Clears the folder for the next server. */
    public static void withdrawAll(Path folder) throws IOException {
        for (StopNotice notice : values()) {
            Files.deleteIfExists(notice.fileIn(folder));
        }
    }

    private Path fileIn(Path folder) {
        return folder.resolve("launcher." + name().toLowerCase(Locale.ROOT));
    }
}
