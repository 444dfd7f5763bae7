package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.Stream;

/** Controls the periodic jobs of Arquillian's server, or of one that runs {@link LockstepArchive#fileWithJobControl}. */
public final class BackgroundJobs {
    public static final String PATH = "/test/jobs";
    /** Pops and handlers do not work without these. */
    private static final Set<String> DELIVERING = Set.of("waiting-pops", "readiness-refill", "workers");

    private final Http http;

    /** Closing it resumes its jobs. */
    public interface Pause extends AutoCloseable {
        @Override
        void close();
    }

    public BackgroundJobs(Http http) {
        this.http = http;
    }

    public static BackgroundJobs ofTestServer() {
        return new BackgroundJobs(Http.ofTestServer());
    }

    /** Returns when none of these jobs runs any more. */
    public Pause pause(String... jobs) {
        send("pause", jobs);
        return () -> resume(jobs);
    }

    /** Pauses all jobs but those that deliver messages. */
    public Pause pauseAll() {
        return pause(Stream.of(http.get(PATH).text().split(",")).filter(job -> !DELIVERING.contains(job)).toArray(String[]::new));
    }

    public void resume(String... jobs) {
        send("resume", jobs);
    }

    /** Starts a new run of a job, even of a paused one, and waits for its end. */
    public void runOnce(String job) {
        send("run", job);
    }

    private void send(String action, String... jobs) {
        Http.Response response = http.post(PATH + "?action=" + action + "&jobs=" + String.join(",", jobs), null);
        assertEquals(200, response.status(), response.text());
    }
}
