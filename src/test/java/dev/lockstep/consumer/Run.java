package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.FailedMessage;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.Subscription;
import dev.lockstep.consumer.job.Job;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One case on one variant: its queue, its consumer and what its jobs did. Jobs are numbered from 0 in the order of their pushes. */
public final class Run implements AutoCloseable {
    private static final Map<URI, LockstepClient> CLIENTS = new ConcurrentHashMap<>();
    /** The number of the jobs that only keep the consumer busy. Results leave them out. */
    private static final int FILLER = -1;

    final String id = Broker.unique("run");
    final Driver driver;
    final Variant variant;
    final LockstepClient client;
    final TestDatabase database;
    final String queue;
    final String group;
    private int concurrency = 1;
    private int partitions = 1;
    private boolean usesOnePartition;
    /** Longer than any wait, so that a lease that is left behind fails the case. */
    private int leaseSeconds = 300;
    private int pushed;
    private LockstepClient clientOfConsumer;
    private AutoCloseable consumer;

    Run(Driver driver, Variant variant) {
        this.driver = driver;
        this.variant = variant;
        client = CLIENTS.computeIfAbsent(driver.server(), LockstepClient::new);
        database = driver.database();
        queue = driver.queue(variant);
        group = driver.group(variant);
        client.configure(queue, Map.of("ordered", has(Trait.ORDERED), "retryLimit", 1, "leaseTime", leaseSeconds));
        if (has(Trait.UNSHARED_ACKS)) {
            client.configure(queue, Map.of("maxDeliveries", 100));
        }
    }

    boolean has(Trait trait) {
        return variant.has(trait);
    }

    /** Instead of 1. */
    Run retryLimit(int retries) {
        client.configure(queue, Map.of("retryLimit", retries));
        return this;
    }

    Run leaseSeconds(int seconds) {
        leaseSeconds = seconds;
        client.configure(queue, Map.of("leaseTime", seconds));
        return this;
    }

    Run concurrency(int threads) {
        concurrency = threads;
        return this;
    }

    /** On an ordered queue, job n goes to partition n modulo this count. */
    Run partitions(int count) {
        partitions = count;
        return this;
    }

    /** All jobs go to one ordered partition: {@code Default} of an ordered queue, or a named one of a work queue. */
    Run onOnePartition() {
        usesOnePartition = true;
        return this;
    }

    /** Gives the consumer of a {@link RemoteDriver} another client. */
    Run through(LockstepClient other) {
        clientOfConsumer = other;
        return this;
    }

    Run start() throws Exception {
        Driver.Settings settings = new Driver.Settings(queue, group, concurrency, leaseSeconds);
        consumer = clientOfConsumer == null ? driver.start(variant, settings)
            : ((RemoteDriver) driver).start(variant, settings, clientOfConsumer);
        return this;
    }

    /** Starts, and feeds the consumer so that it begins to prefetch and to get lists. An overloaded machine may prevent both. */
    Run startWarm() throws Exception {
        start();
        int rounds = has(Trait.LISTS) ? 3 : has(Trait.PREFETCH) ? 1 : 0;
        while (rounds > 0 && !feed()) {
            rounds--;
        }
        return this;
    }

    /** For a case that means nothing unless lists have several messages, if the variant takes lists. */
    Run startWithLists() throws Exception {
        start();
        await("a list of several messages").until(() -> !has(Trait.LISTS) || feed());
        return this;
    }

    /** Returns whether several messages were committed together. */
    private boolean feed() {
        return push(IntStream.range(0, 6).mapToObj(i -> message(FILLER, "ok"))).awaitSettled().largestTransaction() > 1;
    }

    void stop() throws Exception {
        if (consumer != null) {
            consumer.close();
            consumer = null;
        }
    }

    void stopAndInterrupt() throws Exception {
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> driver.stopAndInterrupt(consumer));
        consumer = null;
    }

    /** Calls an operator's {@code release} or {@code skip} for a job. */
    void control(String action, int job) {
        String[] place = placeOf(job);
        boolean isSkip = action.equals("skip");
        Http.Response response = Http.to(driver.server().getPort())
            .post(driver.server().getPath() + "/api/v1/resources/partitions/" + place[0] + "/" + action,
                Map.of("consumerGroup", group.isEmpty() ? Ack.QUEUE_MODE : group,
                    isSkip ? "transactionId" : "offset", isSkip ? place[2] : Long.valueOf(place[1])));
        assertEquals(200, response.status(), response::text);
    }

    Cancellation abort(int job) {
        String[] place = placeOf(job);
        return client.jobs().abort(queue, place[3], place[2]);
    }

    /** The id of a job's partition, its offset, its transactionId, and the name of its partition. */
    private String[] placeOf(int job) {
        return database.text("select concat_ws(' ', m.partition_id, m.message_offset, m.transaction_id, p.name)"
            + " from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id"
            + " where q.name = ? and m.payload like ?", queue, "%" + id + " " + job + " %").split(" ");
    }

    /** Pushes a {@link Job} for each script, in one transaction. */
    Run push(String... scripts) {
        return push(scripts.length, i -> scripts[i]);
    }

    Run push(int count, IntFunction<String> script) {
        return push(IntStream.range(0, count).mapToObj(i -> message(pushed++, script.apply(i))));
    }

    /** Pushes the jobs, and gives the one at this index a time to live. */
    Run pushExpiring(int index, Duration ttl, String... scripts) {
        return push(IntStream.range(0, scripts.length).mapToObj(i -> {
            Push message = message(pushed++, scripts[i]);
            return i == index ? message.ttl(ttl) : message;
        }));
    }

    private Run push(Stream<Push> messages) {
        Step step = new Step();
        messages.forEach(step::push);
        client.apply(step);
        return this;
    }

    private Push message(int number, String script) {
        boolean isNamed = usesOnePartition ? !has(Trait.ORDERED) : has(Trait.ORDERED);
        return Push.to(queue, id + " " + number + " " + script).partition(isNamed ? "p" + Math.floorMod(number, partitions) : null);
    }

    /** Leases what another consumer of the group would get now. */
    List<ReceivedMessage> pop() {
        return client.pop(Subscription.to(queue, group), 1000, Duration.ZERO);
    }

    long pending() {
        return Http.to(driver.server().getPort()).get(driver.server().getPath() + "/api/v1/resources/queues/" + queue + "/depth"
            + (group.isEmpty() ? "" : "?group=" + group)).json().get("pending").asLong();
    }

    /** Waits until each message is completed or dead. */
    Run awaitSettled() {
        await().untilAsserted(() -> assertEquals(0, pending(), () -> "pending after the calls " + calls()));
        return this;
    }

    /** Like {@link #awaitSettled}, but fails as soon as a job has had more calls. */
    Run awaitSettledWithin(int callsOfEachJob) {
        await().until(() -> {
            boolean isSettled = pending() == 0;
            List<String> calls = calls();
            assertTrue(calls.stream().collect(Collectors.groupingBy(call -> call.split("@")[0])).values().stream()
                .allMatch(ofJob -> ofJob.size() <= callsOfEachJob), () -> "too many calls: " + calls);
            return isSettled;
        });
        return this;
    }

    /** The committed calls as {@code job@attempt}, in the order in which they wrote. */
    List<String> committed() {
        return database.texts("select job || '@' || attempt from " + rows()
            + " where run = ? and job >= 0 order by min(place) over (partition by writer), creation, place", id);
    }

    /** The table of the committed jobs. */
    String rows() {
        return !variant.returnsStepForList() ? "public.consumer_row" : """
            (select '%1$s'::text as run, (m.payload::json ->> 0)::int as job, (m.payload::json ->> 1)::int as attempt,
                m.payload::json ->> 2 as writer, m.message_offset as place, 0 as creation
             from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
             where q.name = '%1$s-rows' offset 0) r""".formatted(id);
    }

    List<Integer> committedJobs() {
        return committed().stream().map(call -> Integer.valueOf(call.split("@")[0])).toList();
    }

    /** Waits until all is settled, and compares the committed calls. Their order matters only on a single ordered partition. */
    void assertCommitted(String... calls) {
        awaitSettled();
        if (has(Trait.ORDERED) && partitions == 1) {
            assertEquals(List.of(calls), committed());
        } else {
            assertEquals(Stream.of(calls).sorted().toList(), committed().stream().sorted().toList());
        }
    }

    /** The most messages that were committed together. */
    long largestTransaction() {
        return database.number("select coalesce(max(n), 0) from (select count(*) n from " + rows() + " where run = ?"
            + " group by writer) t", id);
    }

    /** Exactly these jobs are dead letters, and the error of each contains its text. */
    void assertDead(Map<Integer, String> expected) {
        Map<Integer, String> errors = client.deadLetters(queue, 1000, 0).stream().filter(dead -> dead.payload().text().contains(id + " "))
            .collect(Collectors.toMap(dead -> Integer.valueOf(dead.payload().text().split(" ")[1]), FailedMessage::error));
        assertEquals(expected.keySet(), errors.keySet(), errors::toString);
        expected.forEach((job, text) -> assertTrue(errors.get(job).contains(text), errors::toString));
    }

    /** All calls as {@code job@attempt}, committed or not. */
    List<String> calls() {
        return notes("call");
    }

    /** The notes of one kind. Each begins with the number of its job. */
    List<String> notes(String kind) {
        return driver.journal(id, "read").lines().filter(note -> note.startsWith(kind + " ") && !note.startsWith(kind + " " + FILLER))
            .map(note -> note.substring(kind.length() + 1)).toList();
    }

    /** Waits until a job has reached the word {@code gate}. */
    void awaitGate() {
        await("a job at the gate").until(() -> !notes("gate").isEmpty());
    }

    void openGate() {
        driver.journal(id, "open");
    }

    @Override
    public void close() {
        openGate();
        assertDoesNotThrow(this::stop);
    }
}
