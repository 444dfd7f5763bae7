package dev.lockstep.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.JobStatus;
import dev.lockstep.step.JobStatus.GroupState;
import dev.lockstep.step.JobStatus.State;
import dev.lockstep.step.Jobs;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs with the Java client. */
@ArquillianTest
@RunAsClient
class ClientJobsIT {
    private final TestJobs queue = TestJobs.create(Broker.ofTestServer(), false);
    private final LockstepClient lockstep =
        new LockstepClient(URI.create("http://localhost:" + Integer.getInteger("test.http.port") + Http.contextRoot()));
    private final Jobs jobs = lockstep.jobs();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void readsWhatEachGroupDoes() {
        queue.push("a").push(Map.of("delayMs", 3_600_000), "later");
        assertTrue(queue.ack(queue.pop(), "failed", Map.of("error", "no paper", "delayMs", 3_600_000)));

        JobStatus failed = jobs.status(queue.queue(), "a");
        JobStatus.Standing standing = failed.standings().get(0);
        assertEquals(new JobStatus(State.RETRYING, null,
            List.of(new JobStatus.Standing("g", GroupState.RETRYING, 1, null, standing.nextAttemptAt(), "no paper"))), failed);
        assertTrue(standing.nextAttemptAt().isAfter(Instant.now()));
        assertEquals(State.DELAYED, jobs.status(queue.queue(), "later").state());
        assertTrue(jobs.status(queue.queue(), "later").dueAt().isAfter(Instant.now()));
        assertEquals(Cancellation.CANCELLED, jobs.cancel(queue.queue(), "a"));
    }

    /** The example of docs/messages.md. */
    @Test
    void cancelsAnExport() {
        Map<String, String> export = Map.of("format", "csv");
        lockstep.apply(new Step().push(Push.to("exports", export).transactionId("export-7")));

        // later, outside a transaction
        JobStatus.State state = lockstep.jobs().status("exports", "export-7").state();    // WAITING
        Cancellation outcome = lockstep.jobs().cancel("exports", "export-7");             // CANCELLED, or why not

        assertEquals(List.of(State.WAITING, Cancellation.CANCELLED), List.of(state, outcome));

        lockstep.apply(new Step().push(Push.to("exports", export).transactionId("export-7")));
        new TestJobs(queue.broker(), "exports").pop("aborted", "partitions=64");
        assertEquals(State.RUNNING, jobs.status("exports", "export-7").state());
        Cancellation aborted = lockstep.jobs().abort("exports", "export-7");    // CANCELLED, although it runs
        assertEquals(Cancellation.CANCELLED, aborted);
        lockstep.queues().deleteGroup("exports", "aborted");
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "..", "$.", "export/7 für 50%+;?#&\uD83D\uDED2"})
    void namesAreAnyText(String name) {
        queue.push(Map.of("partition", name), name);

        assertEquals(State.WAITING, jobs.status(queue.queue(), name, name).state());
        assertEquals(List.of(Cancellation.ABSENT, Cancellation.CANCELLED, Cancellation.ABSENT),
            List.of(jobs.cancel(queue.queue(), name), jobs.cancel(queue.queue(), name, name), jobs.cancel(queue.queue(), name, name)));
    }

    @Test
    void refusesAMalformedName() {
        assertEquals("bad_request", assertThrows(CallFailedException.class, () -> jobs.cancel(queue.queue(), "a\0")).code());
        assertThrows(IllegalArgumentException.class, () -> jobs.cancel(queue.queue(), ""));
        assertThrows(IllegalArgumentException.class, () -> jobs.cancel(queue.queue(), "\ud83d"));
    }
}
