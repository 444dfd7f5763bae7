package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jobs.JobRepository;
import dev.lockstep.jobs.TestJobs;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.Tier;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The status of a job and its cancellation do not read the backlog, and a cancelled job costs the pops before it nothing. */
interface JobsAmongMany {
    int ROUNDS = 10;

    Broker broker();

    TestDatabase database();

    /** Makes PostgreSQL add up what the server has read. */
    void flushCounts();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void theCallsForAJobReadAsFewRowsAmongManyAsAmongFew(boolean ordered) {
        long amongFew = rowsOfCalls(backlog(100, ordered));
        long amongMany = rowsOfCalls(backlog(Tier.repeats() ? 100_000 : 3000, ordered));

        // the refills of pops read a few rows meanwhile
        assertTrue(amongFew >= 2 * ROUNDS && amongMany <= amongFew + ROUNDS, amongFew + " rows among few, and " + amongMany);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void aCancellationByAFilterReadsAFewRowsForEachJob(boolean ordered) {
        TestJobs jobs = backlog(3000, ordered);
        int limit = 200;

        long read = rows(() -> assertEquals(200, jobs.cancelPage(Map.of("where", "data exists", "limit", limit)).status()));

        assertTrue(read >= 100 && read < 15 * limit, read + " rows");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false"})
    default void aPopBeforeACancelledJobReadsNoMoreRows(boolean ordered, boolean isAnalyzed) {
        database().execute("truncate lockstep.message");
        TestJobs jobs = backlog(5000, ordered);
        if (isAnalyzed) {
            database().execute("analyze lockstep.message");
        }
        long without = rowsOfPops(jobs);
        IntStream.of(50, 500, 4000).forEach(n -> assertEquals("cancelled", jobs.cancel("j" + n)));
        long before = rowsOfPops(jobs);

        assertTrue(without >= ROUNDS && before < without + ROUNDS, without + " rows without cancelled jobs, and " + before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"before the replay", "after the replay", "never"})
    default void theStatusOfAJobReadsNoReplayOfAnother(String analyzed) throws ReflectiveOperationException {
        String analyze = "analyze lockstep.message, lockstep.dead_letter, lockstep.dead_mark, lockstep.member_copy";
        TestJobs jobs = backlog(1001, true).configure("retryLimit", 0);
        failAll(jobs);
        if (analyzed.equals("before the replay")) {
            database().execute(analyze);
        }
        assertEquals(1000, broker().http().post("/api/v1/dlq/replay", Map.of("queue", jobs.queue())).json().get("done").asInt());
        failAll(jobs);
        if (analyzed.equals("after the replay")) {
            database().execute(analyze);
        }

        long read = rows("{message,dead_letter,dead_mark}", () -> assertEquals("dead", jobs.state("j500")));

        assertTrue(read >= 2 && read < 100, read + " rows");
        List<String> messageAndCopy = find("FIND_BY_INDEX", jobs);
        assertEquals(2, messageAndCopy.size());
        assertEquals(messageAndCopy, find("FIND_WITHOUT_INDEX", jobs), "while the indexes are being built");
    }

    private List<String> find(String statement, TestJobs jobs) throws ReflectiveOperationException {
        String sql = PortableStatementsIT.statementsOfRepositories().get(JobRepository.class.getName() + "." + statement);
        return database().texts("select f::text from (" + sql + ") f", Caller.DEFAULT_TENANT, jobs.queue(), "Default", "j500");
    }

    private void failAll(TestJobs jobs) {
        List<Map<String, Object>> acks = jobs.pop("g", "batch=1000").stream().map(message -> Map.<String, Object>of("status", "failed",
            "transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"))).toList();
        assertEquals(200, broker().http().post("/api/v1/ack/batch", Map.of("consumerGroup", "g", "acknowledgments", acks)).status());
    }

    /** The group {@code g} has settled the first job. */
    private TestJobs backlog(int size, boolean ordered) {
        TestJobs jobs = TestJobs.create(broker(), ordered);
        for (int first = 0; first < size; first += 10_000) {
            jobs.push(IntStream.range(first, Math.min(size, first + 10_000)).mapToObj(n -> "j" + n).toArray(String[]::new));
        }
        settleNext(jobs);
        return jobs;
    }

    private void settleNext(TestJobs jobs) {
        assertEquals(200, broker().ack(jobs.pop(), "completed").status());
    }

    private long rowsOfCalls(TestJobs jobs) {
        return rows(() -> IntStream.range(50, 50 + ROUNDS).forEach(n -> {
            assertEquals("waiting", jobs.state("j" + n));
            assertEquals("cancelled", jobs.cancel("j" + n));
        }));
    }

    private long rowsOfPops(TestJobs jobs) {
        return rows(() -> IntStream.range(0, ROUNDS).forEach(n -> settleNext(jobs)));
    }

    private long rows(Runnable work) {
        return rows("{message,delayed_message}", work);
    }

    private long rows(String tables, Runnable work) {
        long before = rowsSoFar(tables);
        work.run();
        return rowsSoFar(tables) - before;
    }

    private long rowsSoFar(String tables) {
        flushCounts();
        return database().number("""
            select sum(seq_tup_read + (select sum(idx_tup_read) from pg_stat_user_indexes i where i.relid = t.relid))
            from pg_stat_user_tables t where relname = any (?::name[])""", tables);
    }
}
