package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The leases of transactional consumers end when their application has fallen silent, and no others do. */
@NullMarked
@ArquillianTest
@RunAsClient
class HeartbeatIT extends ConsumerFixture {
    private static final String PATH = "/api/v1/lease/heartbeat";
    private static final int HOUR = 3600;
    private static final Duration SILENCE = Duration.ofSeconds(11);

    private final Http http = Http.ofTestServer();
    private final String holder = newHolder();

    /** Takes a job of each queue, and hangs. Its last consumer has no transaction. */
    public static final class Service {
        public static void main(String[] arguments) {
            LockstepClient client = new LockstepClient(URI.create(arguments[0]));
            PGSimpleDataSource database = new PGSimpleDataSource();
            database.setUrl(arguments[1]);
            database.setUser(arguments[2]);
            database.setPassword(arguments[3]);
            client.consume(Subscription.to(arguments[4], "g").leaseSeconds(HOUR), database, (_, _) -> hang());
            client.consume(Subscription.to(arguments[5], "g").leaseSeconds(2 * HOUR), database, (_, _) -> hang());
            client.consume(Subscription.to(arguments[6], "g").leaseSeconds(HOUR), (_, _) -> hang());
        }

        private static <T> T hang() {
            System.out.println("begun");
            return new CompletableFuture<T>().join();
        }
    }

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aKillFreesTheTransactionalJobsAndWhatWaitsBehindThem() throws IOException {
        TestQueue work = new TestQueue("ordered", false);
        TestQueue regular = new TestQueue();
        queue.pushAll(List.of(1, 2));
        work.push(3);
        regular.push(4);
        PGSimpleDataSource login = database.dataSource();
        Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-cp",
            System.getProperty("java.class.path"), Service.class.getName(), Gateway.SERVER.toString(), database.url(), login.getUser(),
            database.password(), queue.name(), work.name(), regular.name()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        Set<String> attempts = ConcurrentHashMap.newKeySet();
        try (BufferedReader output = service.inputReader()) {
            assertEquals(3, output.lines().filter("begun"::equals).limit(3).count());
            await().until(() -> database.number("select count(*) from lockstep.heartbeat where lease_seconds = ?", 2 * HOUR) > 0);
            for (TestQueue one : List.of(queue, work)) {
                subscription = Subscription.to(one.name(), "g");
                consume((message, transaction) -> {
                    attempts.add(message.payload() + "@" + transaction.attempt());
                    return DONE;
                });
            }
        } finally {
            service.destroyForcibly();
        }

        await().atMost(Duration.ofSeconds(45)).until(this::rows, List.of("1", "2", "3")::equals);
        assertEquals(Set.of("1@2", "2@1", "3@2"), attempts);
        assertEquals(List.of(), regular.pop());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSilenceCountsLikeAnExpiry(boolean ordered) {
        queue.configure("ordered", ordered, "retryLimit", 0, "maxDeliveries", 2);
        queue.push(1);
        JsonNode first = take(queue, holder);
        passSilence(queue, holder);
        assertEquals(false, queue.ack(first, "completed"));

        assertEquals(2, take(queue, holder).get("deliveryAttempt").asInt());
        passSilence(queue, holder);
        assertEquals(List.of(), queue.pop());
        assertDead("Deliveries without an ack: 2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLockedJobKeepsItsLeaseUntilItsTransactionHasEnded(boolean ordered) {
        queue.configure("ordered", ordered);
        queue.push(1);
        JsonNode job = take(queue, holder);
        queue.age(SILENCE);
        try (SqlSession transaction = SqlSession.open()) {
            transaction.ack(job);
            age(holder);
            awaitJudgement();
            assertEquals(1, heartbeats(holder));
            assertTrue(isLive(job));
            transaction.rollback();
        }
        await().until(() -> !isLive(job));
        assertEquals(2, queue.one().get("deliveryAttempt").asInt());
    }

    @Test
    void otherLeasesOfTheQueueStay() {
        queue.configure("ordered", false);
        queue.pushAll(List.of(1, 2, 3, 4));
        JsonNode dead = take(queue, holder);
        String living = newHolder();
        JsonNode ofLiving = take(queue, living);
        JsonNode neverHeard = queue.one("leaseSeconds", HOUR, "holder", newHolder());
        // a lease without a holder may begin with the same digits
        JsonNode regular = queue.one("leaseSeconds", HOUR);
        String lookalike = holder + regular.get("leaseId").asText().substring(holder.length());
        database.execute("update lockstep.open_message set lease_id = ?::uuid where lease_id = ?::uuid", lookalike,
            regular.get("leaseId").asText());
        database.execute("update lockstep.heartbeat set heard_at = now() + interval '10 minutes' where holder = ?", living);

        passSilence(queue, holder);
        assertEquals(List.of(false, true, true, true), List.of(isLive(dead), isLive(ofLiving), isLive(neverHeard), isLive(lookalike)));
    }

    /** The application may know no other node than the one that is down. */
    @Test
    void anApplicationIsNotJudgedIfItsNodeHasStoppedButThatNodeIs() {
        queue.push(1);
        JsonNode job = take(queue, holder);
        database.execute("update lockstep.heartbeat set node = 'stopped' where holder = ?", holder);
        queue.age(SILENCE);
        age(holder);
        awaitJudgement();
        assertTrue(isLive(job));

        database.execute("update lockstep.heartbeat set lease_seconds = null where holder = ?", holder);
        await().until(() -> !isLive(job));
    }

    /** As when its pool is so busy that it records no heartbeat. */
    @Test
    void aNodeThatIsKnownToLiveIsNotJudged() {
        queue.push(1);
        JsonNode job = take(queue, holder);
        database.execute("update lockstep.heartbeat set lease_seconds = null where holder = ?", holder);
        age(holder);
        awaitJudgement();
        assertTrue(isLive(job));
    }

    /** A node of 2.0.0 answers like this gateway. The job waits for a connection, so no lock protects it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConsumerWhoseHeartbeatsNoLongerArriveKeepsItsLease(boolean ordered) throws IOException {
        queue.configure("ordered", ordered);
        queue.push(1);
        CompletableFuture<Void> hasConnection = new CompletableFuture<>();
        Set<Integer> attempts = ConcurrentHashMap.newKeySet();
        try (Gateway gateway = new Gateway()) {
            consumers.add(gateway.client(Duration.ZERO).consume(subscription.leaseSeconds(HOUR), work -> {
                work.firstMessage().ifPresent(_ -> hasConnection.join());
                Transactor.of(pool).transact(work);
            }, (_, transaction) -> attempts.add(transaction.attempt()) ? DONE : HandlerResult.deadLetter("repeated")));
            try {
                String lease = await().until(() -> leases("true"), found -> found.size() == 1).getFirst();
                String own = lease.substring(0, holder.length());
                await().until(() -> heartbeats(own) == 1);
                gateway.without(PATH);
                await().until(() -> !leases("until > (select heard_at + interval '3605 s' from lockstep.heartbeat where holder = '" + own
                    + "')").isEmpty());
                passSilence(queue, own);
                assertTrue(isLive(lease));
            } finally {
                hasConnection.complete(null);
            }
            await().until(() -> queue.depth("g") == 0);
            consumers.getFirst().close();
        }
        assertEquals(Set.of(1), attempts);
    }

    @Test
    void oneThreadSpeaksForAllConsumersOfAClientUntilTheLastIsClosed() {
        Set<Thread> others = senders();
        for (int i = 0; i < 3; i++) {
            subscription = subscription.leaseSeconds(HOUR + i);
            consume((_, _) -> DONE);
        }
        List<Thread> own = senders().stream().filter(thread -> !others.contains(thread)).toList();
        assertEquals(1, own.size());

        consumers.getFirst().close();
        String since = database.text("select clock_timestamp()::text");
        await().until(() -> database.number("select count(*) from lockstep.heartbeat where lease_seconds in (?, ?)"
            + " and heard_at > ?::timestamptz", HOUR + 1, HOUR + 2, since) == 2);
        consumers.forEach(RemoteLockstep.Consuming::close);
        await().until(() -> !own.getFirst().isAlive());
    }

    @Test
    void refusesBadHolders() {
        for (String holders : List.of("null", "{}", "[]", "{'5e1b7':60}", "{'5E1B7F':60}", "{'5e1b7f':0}", "{'5e1b7f':86401}",
            "{'5e1b7f':null}", "{'5e1b7f':'60'}")) {
            Http.Response response = http.post(PATH, ("{'queue':'q','holders':" + holders + "}").replace('\'', '"'));
            assertEquals(400, response.status(), holders);
            assertTrue(response.text().contains("holders must map"), response.text());
        }
        assertEquals(400, http.post(PATH, Map.of("holders", Map.of(holder, 60))).status());
        assertEquals(400, http.get("/api/v1/pop/queue/" + queue.name() + "?holder=me").status());
    }

    private static String newHolder() {
        return UUID.randomUUID().toString().substring(0, 6);
    }

    private static Set<Thread> senders() {
        return Set.copyOf(Thread.getAllStackTraces().keySet().stream().filter(one -> one.getName().equals("lockstep-heartbeat")).toList());
    }

    /** The heartbeat comes last, so that a slow test does not look like an application that is not heard. */
    private JsonNode take(TestQueue from, String by) {
        JsonNode message = from.one("leaseSeconds", HOUR, "holder", by);
        assertEquals(204, http.post(PATH, Map.of("queue", from.name(), "holders", Map.of(by, HOUR))).status());
        return message;
    }

    private void age(String silent) {
        database.execute("update lockstep.heartbeat set heard_at = heard_at - interval '11 s' where holder = ?", silent);
    }

    /** Returns when a node has dealt with all leases of the holder. */
    private void passSilence(TestQueue of, String silent) {
        of.age(SILENCE);
        age(silent);
        await().until(() -> {
            BackgroundJobs.ofTestServer().runOnce("silent-holders");
            return heartbeats(silent) == 0;
        });
    }

    /** A node that has just started judges nobody, so this waits until it has judged another holder. */
    private void awaitJudgement() {
        TestQueue other = new TestQueue();
        other.push(0);
        String silent = newHolder();
        take(other, silent);
        passSilence(other, silent);
    }

    private long heartbeats(String of) {
        return database.number("select count(*) from lockstep.heartbeat where holder = ?", of);
    }

    private boolean isLive(JsonNode message) {
        return isLive(message.get("leaseId").asText());
    }

    private boolean isLive(String lease) {
        return leases("until > now()").contains(lease);
    }

    private List<String> leases(String condition) {
        return database.texts("""
            select l.lease_id::text
            from (select partition_id, lease_id, lease_until as until from lockstep.cursor
                  union all select partition_id, lease_id, due_at from lockstep.open_message) l
            join lockstep.partition p on p.id = l.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and l.lease_id is not null and\s""" + condition, queue.name());
    }
}
