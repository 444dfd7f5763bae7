package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.jobs.TestJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Checks what clients see of the data from {@code data-formats/write-1.6.0.sh}. */
record Release16Clients(Broker broker, TestDatabase database) {
    void goOn() {
        abortedJobsStayAway();
        thePartlySortedBacklogComesByPriority();
    }

    private void abortedJobsStayAway() {
        for (String queue : List.of("videos", "thumbnails")) {
            assertEquals("absent", new TestJobs(broker, queue).state("aborted"));
        }
        assertEquals(List.of("sibling", "behind"), rest("videos"));

        // on a work queue, the sibling has kept the lease
        assertEquals(List.of("behind"), rest("thumbnails"));
        database.execute("select lockstep.ack(receipt) from public.receipt where name = 'thumbnails-2'");
        assertEquals("settled", new TestJobs(broker, "thumbnails").state("sibling"));
    }

    private void thePartlySortedBacklogComesByPriority() {
        TestJobs jobs = new TestJobs(broker, "imports");
        assertEquals(List.of("settled", "waiting", "waiting"), List.of(jobs.state("0"), jobs.state("1"), jobs.state("5099")));

        List<String> expected = new ArrayList<>(List.of("urgent", "usual"));
        IntStream.range(1, 5100).forEach(job -> expected.add(Integer.toString(job)));
        assertEquals(expected, rest("imports"));
    }

    private List<String> rest(String queue) {
        List<String> jobs = new ArrayList<>();
        for (int size = -1; size < jobs.size();) {
            size = jobs.size();
            Broker.messages(broker.pop(queue, "batch=1000&autoAck=true")).forEach(job -> jobs.add(job.get("transactionId").asText()));
        }
        return jobs;
    }
}
