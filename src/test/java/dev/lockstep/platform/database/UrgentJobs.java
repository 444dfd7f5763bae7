package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jobs.TestJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An urgent job gives a cursor marks until its backlog is empty. A filtered group must still go by its verdicts. */
interface UrgentJobs {
    int MANY = 5000;

    Broker broker();

    TestDatabase database();

    /** Makes PostgreSQL add up what the server has read. */
    void flushCounts();

    @Test
    default void aPopAfterAnUrgentJobJumpsToItsNextMatch() {
        TestJobs jobs = filtered().push("match-1").push(many("other")).push("match-2", "match-3");
        serveUrgentJob(jobs, 3);
        assertEquals(List.of("match-1"), next(jobs));

        long read = messagesRead(() -> assertEquals(List.of("match-2"), next(jobs)));

        assertEquals(List.of("match-3"), jobs.rest("g", ""), "the urgent job is a match too, but it is done");
        assertTrue(read > 0 && read < 100, read + " rows");
    }

    @Test
    default void theCountAfterAnUrgentJobAndACancellationLooksUpNoMatches() {
        TestJobs jobs = filtered().push(many("match")).push("other");
        serveUrgentJob(jobs, MANY);
        assertEquals(List.of("cancelled", "cancelled"), List.of(jobs.cancel("match" + (MANY - 1)), jobs.cancel("other")));

        long read = messagesRead(() -> assertEquals(MANY - 1, depth(jobs)));

        assertTrue(read < 100, read + " rows");
    }

    private TestJobs filtered() {
        database().execute("truncate lockstep.message, lockstep.filter_verdict");
        TestJobs jobs = TestJobs.create(broker(), false);
        assertEquals(List.of(), jobs.pop("g", "where=data%20prefix%20%27match%27"));
        return jobs;
    }

    /** The depth records the verdicts. */
    private void serveUrgentJob(TestJobs jobs, int otherMatches) {
        jobs.push(Map.of("priority", 9), "match-urgent");
        WhatLiesAround.SOON.until(() -> depth(jobs) == otherMatches + 1);
        assertEquals(List.of("match-urgent"), next(jobs));
        // with the statistics of empty tables, a join would read each of them once for each row of the others
        assertEquals(1, database().number("""
            select count(marks) from lockstep.cursor where partition_id = any (array(
                select id from lockstep.partition where queue_id = (select id from lockstep.queue where name = ?)))""", jobs.queue()));
        database().execute("analyze lockstep.message, lockstep.filter_verdict");
    }

    private static String[] many(String prefix) {
        return IntStream.range(0, MANY).mapToObj(n -> prefix + n).toArray(String[]::new);
    }

    private static List<String> next(TestJobs jobs) {
        return jobs.pop("g", "batch=1&autoAck=true").stream().map(message -> message.get("data").asText()).toList();
    }

    private int depth(TestJobs jobs) {
        return broker().http().get("/api/v1/resources/queues/" + jobs.queue() + "/depth?group=g").json().get("pending").asInt();
    }

    private long messagesRead(Runnable work) {
        String sum = "select sum(" + WhatLiesAround.ROWS + ") from pg_stat_user_tables t where relname = 'message'";
        flushCounts();
        long before = database().number(sum);
        work.run();
        flushCounts();
        return database().number(sum) - before;
    }
}
