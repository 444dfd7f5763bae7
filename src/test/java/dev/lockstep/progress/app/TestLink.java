package dev.lockstep.progress.app;

import java.io.IOException;
import java.net.URI;

/** Lets consumers in the server run their jobs in the test's JVM, which records them. */
public final class TestLink {
    public static final String PORT = "PROGRESS_TEST_PORT";
    /** The header with a job's id. */
    public static final String JOB = "job";
    public static final String OUTCOME = "Outcome";

    private TestLink() {
    }

    static Outcome run(String queue, String group, String job) throws IOException {
        URI call = URI.create("http://localhost:%s/%s/%s?%s".formatted(System.getenv(PORT), queue, group, job));
        return Outcome.valueOf(call.toURL().openConnection().getHeaderField(OUTCOME));
    }
}
