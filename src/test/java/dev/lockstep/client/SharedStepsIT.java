package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway.Answer;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps of concurrent threads share calls, and that changes no result. Behind a gateway without the route, they share none. */
@ArquillianTest
@RunAsClient
class SharedStepsIT {
    private static final String BATCH = "/api/v1/transaction/batch";
    private static final int THREADS = 8;
    private static final int JOBS = 320;
    private static final Expiry HOUR = Expiry.after(Duration.ofHours(1));

    private final LockstepClient direct = new LockstepClient(Gateway.SERVER);
    private final AtomicInteger sharedResponses = new AtomicInteger();
    private final AtomicInteger lostSharedResponses = new AtomicInteger();

    /** The job with a number has its own way to end. */
    record Program(String out) implements StepHandler {
        @Override
        public Step onMessage(Message message, Delivery delivery) throws IOException {
            int job = message.as(Integer.class);
            Step step = new Step().push(Push.to(out, job).partition(message.partition()))
                .key(KeyOperation.increment(out, "" + job, 1, HOUR))
                .timer(Timer.schedule(out, "" + job, Duration.ofHours(1), "later-" + job, job));
            return switch (job % 23) {
                case 3 -> step.push(Push.to(out, job).partition("seeds").transactionId("seed"));
                case 7 -> step.key(KeyOperation.put(out, "stale-" + job, 1, HOUR).expect(1).required());
                case 11 -> step.push(Push.to(out, "x".repeat(70_000)).partition("seeds"));
                case 13 -> step.once(out, "seed", HOUR);
                case 17 -> step.ack(delivery.ack().deadLetter("no such customer"));
                case 19 -> {
                    if (delivery.attempt() == 1) {
                        throw new IOException("the bank is down");
                    }
                    yield step;
                }
                default -> step;
            };
        }
    }

    /** Prints each job when its handler has returned. */
    public static final class Service {
        public static void main(String[] arguments) {
            new LockstepClient(URI.create(arguments[0])).consume(subscription(arguments[1]).leaseSeconds(3), (message, _) -> {
                System.out.println(message.payload());
                return followUp(arguments[2], message);
            });
        }

        static Subscription subscription(String queue) {
            return Subscription.to(queue, "g").concurrency(THREADS).backoff(Duration.ZERO, Duration.ZERO);
        }

        static Step followUp(String out, Message message) {
            return new Step().push(Push.to(out, message.as(Integer.class)).partition(message.partition()));
        }
    }

    private record Trace(List<String> calls, List<String> rows, List<String> deadLetters) {
    }

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aLoneStepHasACallOfItsOwn() throws IOException {
        String out = output();
        try (Gateway gateway = new Gateway()) {
            LockstepClient client = gateway.client(Duration.ZERO);
            IntStream.range(0, 20).forEach(job -> client.apply(new Step().push(Push.to(out, job).partition("p0"))));

            assertEquals(0, gateway.calls(BATCH));
            assertEquals(20, gateway.steps());
        }
    }

    @Test
    void eachThreadGetsItsOwnResultOnceAlthoughResponsesAreLost() throws IOException {
        try (Gateway gateway = new Gateway(_ -> null, losingSome())) {
            LockstepClient client = gateway.client(Duration.ofSeconds(30));
            await().atMost(Duration.ofMinutes(2)).until(() -> {
                String out = output();
                Race.of(THREADS, thread -> {
                    for (int round = 1; round <= 20; round++) {
                        KeyResult result = client.apply(new Step().key(KeyOperation.increment(out, "" + thread, thread + 1, HOUR))).keys()
                            .getFirst();
                        assertEquals("" + round * (thread + 1), ((KeyResult.Written) result).value().text());
                    }
                    return thread;
                });
                return lostSharedResponses.get() > 1;
            });
        }
    }

    @Test
    void stepsShareACallOnlyIfTheyHaveTheSameTokenAndNoSampledTrace() throws IOException {
        String out = output();
        ThreadLocal<Integer> caller = new ThreadLocal<>();
        Queue<String> foreign = new ConcurrentLinkedQueue<>();
        try (Gateway gateway = new Gateway()) {
            gateway.watch((headers, body) -> {
                boolean isOfTheFirst = "Bearer first".equals(headers.getFirst("Authorization"));
                if (body.contains("of-the-first") != isOfTheFirst || body.contains("of-the-others") == isOfTheFirst
                    || body.startsWith("{\"steps\"") && body.contains(trace(1))) {
                    foreign.add(body);
                }
            });
            LockstepClient client = LockstepClient.builder(URI.create("http://localhost:" + gateway.port()))
                .token(() -> caller.get() == 0 ? "first" : "others").traceparent(() -> trace(caller.get())).build();
            await().atMost(Duration.ofMinutes(2)).until(() -> {
                Race.of(2 * THREADS, thread -> {
                    caller.set(thread);
                    IntStream.range(0, thread == 0 ? 3 : 20).forEach(_ -> client.apply(new Step()
                        .push(Push.to(out, List.of(thread, thread == 0 ? "of-the-first" : "of-the-others")).partition("p0"))));
                    return thread;
                });
                return gateway.calls(BATCH) > 5;
            });
        }

        assertEquals(List.of(), List.copyOf(foreign));
        Broker.ofTestServer().drain(out).stream().filter(message -> message.get("data").isArray())
            .forEach(message -> assertEquals(trace(message.at("/data/0").asInt()), message.path("traceparent").asText()));
    }

    /** That of thread 1 is sampled. */
    private static String trace(int thread) {
        return "00-%032x-b7ad6b7169203331-0%d".formatted(thread + 1, thread == 1 ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aProgramHasTheSameRowsCallsAndAttemptsWithAndWithoutSharing(boolean ordered) throws IOException {
        Trace unshared = run(ordered, false);

        await().atMost(Duration.ofMinutes(3)).until(() -> {
            assertEquals(unshared, run(ordered, true));
            return sharedResponses.get() > 0;
        });
        assertTrue(unshared.rows().contains("key 0=1") && unshared.calls().contains("19@2") && !unshared.rows().contains("key 3=1"));
    }

    private Trace run(boolean ordered, boolean shares) throws IOException {
        TestQueue queue = input(job -> ordered ? "p" + job % (2 * THREADS) : "Default");
        String out = output();
        Queue<String> calls = new ConcurrentLinkedQueue<>();
        try (Gateway gateway = gateway(shares, losingSome());
             Consumer _ = gateway.client(Duration.ofSeconds(30)).consume(Service.subscription(queue.name()), (message, delivery) -> {
                 calls.add(message.payload() + "@" + delivery.attempt());
                 return new Program(out).onMessage(message, delivery);
             })) {
            await().atMost(Duration.ofMinutes(2)).until(() -> queue.depth("g") == 0);
        }
        TestDatabase database = TestDatabase.ofTestServer();
        List<String> rows =
            new ArrayList<>(database.texts("select 'key ' || key || '=' || value from lockstep.kv where namespace = ?", out));
        rows.addAll(database.texts("select 'timer ' || timer_key from lockstep.timer where queue_name = ?", out));
        followUps(out).forEach((partition, jobs) -> rows.add(partition + (ordered ? jobs : jobs.stream().sorted().toList())));
        return new Trace(calls.stream().sorted().toList(), rows.stream().sorted().toList(),
            queue.deadLetters().stream().map(letter -> letter.get("data") + " " + letter.get("retryCount")).sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKillRepeatsNoStepAndOneCallOfEachThreadAtMost(boolean shares) throws Exception {
        TestQueue queue = input(job -> "p" + job % (2 * THREADS));
        String out = output();
        Queue<String> calls = new ConcurrentLinkedQueue<>();
        try (Gateway gateway = gateway(shares, UnaryOperator.identity())) {
            Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-cp",
                ConsumerTest.classPathOfService(), Service.class.getName(), "http://localhost:" + gateway.port(), queue.name(), out)
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
            try (BufferedReader output = service.inputReader()) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    calls.add(line);
                    if (calls.size() == JOBS / 2) {
                        service.toHandle().destroyForcibly();
                    }
                }
            } finally {
                service.destroyForcibly();
            }
            assertTrue(calls.size() >= JOBS / 2, "the service has ended by itself");
        }
        try (Consumer _ = direct.consume(Service.subscription(queue.name()), (message, _) -> {
            calls.add(message.payload());
            return Service.followUp(out, message);
        })) {
            await().atMost(Duration.ofMinutes(2)).until(() -> queue.depth("g") == 0);
        }

        assertEquals(IntStream.range(0, JOBS).boxed().collect(Collectors.groupingBy(job -> "p" + job % (2 * THREADS))), followUps(out));
        assertTrue(calls.size() <= JOBS + THREADS, calls.size() + " calls");
    }

    private static Gateway gateway(boolean shares, UnaryOperator<Answer> change) throws IOException {
        Gateway gateway = new Gateway(_ -> null, change);
        if (!shares) {
            gateway.without(BATCH);
        }
        return gateway;
    }

    /** Not those with popped messages: their jobs would come again when the lease ends, with or without sharing. */
    private UnaryOperator<Answer> losingSome() {
        AtomicInteger candidates = new AtomicInteger();
        return answer -> {
            boolean isShared = answer.body().startsWith("{\"steps\"");
            sharedResponses.addAndGet(isShared ? 1 : 0);
            boolean mayBeLost = answer.body().contains("\"results\"") && !answer.body().contains("\"messages\":[{");
            if (!mayBeLost || candidates.incrementAndGet() % 7 != 0) {
                return answer;
            }
            lostSharedResponses.addAndGet(isShared ? 1 : 0);
            return new Answer(true, candidates.get() % 2 == 0 ? 502 : 500, "");
        };
    }

    private TestQueue input(IntFunction<String> partition) {
        TestQueue queue = new TestQueue("ordered", false, "retryLimit", 1);
        Step all = new Step();
        IntStream.range(0, JOBS).forEach(job -> all.push(Push.to(queue.name(), job).partition(partition.apply(job))));
        direct.apply(all);
        return queue;
    }

    /** A queue whose partitions exist, and a namespace of the same name. */
    private String output() {
        String out = Broker.unique("out");
        Step seeds = new Step().once(out, "seed", HOUR).push(out, "seed")
            .push(Push.to(out, "seed").partition("seeds").transactionId("seed"));
        IntStream.range(0, 2 * THREADS).forEach(p -> seeds.push(Push.to(out, "seed").partition("p" + p)));
        direct.apply(seeds);
        return out;
    }

    private static Map<String, List<Integer>> followUps(String out) {
        return Broker.ofTestServer().drain(out).stream().filter(message -> message.get("data").isInt()).collect(Collectors.groupingBy(
            message -> message.get("partition").asText(), Collectors.mapping(message -> message.get("data").asInt(), Collectors.toList())));
    }
}
