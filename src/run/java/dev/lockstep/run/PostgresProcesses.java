package dev.lockstep.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The processes of one PostgreSQL, also those that an earlier run has left behind. They run programs from a folder of their own, so neither
 * another PostgreSQL nor a process with a reused id is hit.
 */
public final class PostgresProcesses {
    private static final Duration FAST_SHUTDOWN_LIMIT = Duration.ofSeconds(30);
    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);

    private final Path programs;

    PostgresProcesses(Path programs) {
        try {
            this.programs = Files.exists(programs) ? programs.toRealPath() : programs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops them without losing data. Kills those that do not stop. */
    void stop() {
        // SIGINT asks the first process for a fast shutdown
        signal("INT");
        if (!haveEnded(FAST_SHUTDOWN_LIMIT)) {
            kill();
        }
    }

    /** Kills them and waits for their end. */
    public void kill() {
        running().forEach(ProcessHandle::destroyForcibly);
        if (!haveEnded(KILL_LIMIT)) {
            throw new IllegalStateException("Processes of PostgreSQL do not end: " + running());
        }
    }

    /** Makes them hang. Their connections stay open. */
    public void freeze() {
        signal("STOP");
        // the first process may have started others before it got the signal
        signal("STOP");
    }

    /** A process that has ended still exists until its parent asks for its result, but it has no command any more. */
    private List<ProcessHandle> running() {
        return ProcessHandle.allProcesses()
            .filter(process -> process.info().command().filter(path -> Path.of(path).startsWith(programs)).isPresent()).toList();
    }

    private boolean haveEnded(Duration limit) {
        try {
            Awaitility.await().atMost(limit).pollInterval(Duration.ofMillis(50)).until(() -> running().isEmpty());
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    private void signal(String name) {
        for (ProcessHandle process : running()) {
            try {
                // small systems have only the shell's own kill
                new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
