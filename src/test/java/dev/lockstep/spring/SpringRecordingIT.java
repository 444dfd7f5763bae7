package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.internal.Delays;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionTemplate;

/** {@link RecordedPushes} knows what the database refuses. */
class SpringRecordingIT extends OnSharedServer {
    private static final int MIB = 1 << 20;

    private final String queue = new TestQueue().name();
    private final Map<String, Consumer<LockstepTemplate>> accepted = new LinkedHashMap<>();
    private final Map<String, Consumer<LockstepTemplate>> refused = new LinkedHashMap<>();

    private Consumer<LockstepTemplate> push(UnaryOperator<Push> options) {
        return lockstep -> lockstep.push(queue, 1, options);
    }

    private Consumer<LockstepTemplate> payload(String json) {
        return lockstep -> lockstep.push(queue, new Json(json));
    }

    private Consumer<LockstepTemplate> timer(String key, UnaryOperator<Timer.Schedule> options) {
        return lockstep -> lockstep.timer(options.apply(Timer.schedule(queue, key, Duration.ofHours(1), "t", lockstep.json(1))));
    }

    private static Map<String, String> headers(int count) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(number -> "h" + number, number -> ""));
    }

    private void limit(String name, Consumer<LockstepTemplate> within, Consumer<LockstepTemplate> beyond) {
        accepted.put(name, within);
        refused.put(name, beyond);
    }

    private void addLimits() {
        limit("header name", push(one -> one.header("tenant-id", "a")), push(one -> one.header("tenantId", "a")));
        limit("long header name", push(one -> one.header("h".repeat(64), "")), push(one -> one.header("h".repeat(65), "")));
        limit("reserved header", push(one -> one.header("queen", "")), push(one -> one.header("queen-x", "")));
        limit("headers", push(one -> one.headers(headers(64))), push(one -> one.headers(headers(65))));
        limit("header bytes", push(one -> one.header("h", "é".repeat(4093))), push(one -> one.header("h", "é".repeat(4093) + "x")));
        limit("NUL in a header", push(one -> one.header("h", "\1")), push(one -> one.header("h", "\0")));
        limit("high priority", push(one -> one.priority(9)), push(one -> one.priority(10)));
        limit("low priority", push(one -> one.priority(0)), push(one -> one.priority(-1)));
        limit("negative delay", push(one -> one.delay(Duration.ZERO)), push(one -> one.delay(Duration.ofNanos(-1))));
        limit("long delay", push(one -> one.delay(Delays.PLAUSIBLE)),
            push(one -> one.delay(Delays.PLAUSIBLE.plusMillis(1))));
        limit("time to live", push(one -> one.ttl(Duration.ofMillis(1))), push(one -> one.ttl(Duration.ofNanos(999_999))));
        limit("names", push(one -> one.partition("p".repeat(411 - queue.length()))),
            push(one -> one.partition("p".repeat(412 - queue.length()))));
        limit("NUL in a name", push(one -> one.partition("\1")), push(one -> one.partition("\0")));
        limit("half a pair in a name", push(one -> one.partition("\ud83d\ude00")), push(one -> one.partition("\ud83d")));
        limit("id", push(one -> one.transactionId("t".repeat(65_535))), push(one -> one.transactionId("t".repeat(65_536))));
        limit("trace id", push(one -> one), push(one -> one.traceId(UUID.randomUUID())));
        limit("payload", payload('"' + "x".repeat(MIB - 2) + '"'), payload('"' + "x".repeat(MIB - 1) + '"'));
        limit("half a pair", payload("\"\\ud83d\\ude00 \\\\ud83d\""), payload("\"\\ud83d\""));
        limit("nesting", payload("[".repeat(997) + "\"[\"" + "]".repeat(997)), payload("[".repeat(998) + "]".repeat(998)));
        limit("list", lockstep -> lockstep.pushAll(queue, List.of(1, 9), Push::priority),
            lockstep -> lockstep.pushAll(queue, List.of(1, 10), Push::priority));
        limit("timer key", timer("k".repeat(2048), one -> one), timer("k".repeat(2049), one -> one));
        limit("empty timer key", timer("k", one -> one), timer("", one -> one));
        limit("timer header", timer("k", one -> one.headers(Map.of("tenant", "a"))),
            timer("k", one -> one.headers(Map.of("tenantId", "a"))));
        limit("timer partition", timer("k", one -> one.partition("p")), timer("k", one -> one.partition("")));
    }

    /** Rolls back, and returns the kind of exception. */
    private static String outcome(ConfigurableApplicationContext context, Consumer<LockstepTemplate> call) {
        try {
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                status.setRollbackOnly();
                call.accept(context.getBean(LockstepTemplate.class));
            });
            return "accepted";
        } catch (RuntimeException e) {
            return e.getClass().getSimpleName();
        }
    }

    @SpringTest
    void itRefusesWhatTheSqlFunctionsRefuse() {
        addLimits();
        Application strict = new Application();
        try (ConfigurableApplicationContext real = strict.start();
             ConfigurableApplicationContext recording = strict.with("lockstep.enabled", false).start()) {
            assertAll(accepted.keySet().stream().map(name -> (Executable) () -> {
                assertEquals("accepted", outcome(real, accepted.get(name)), name);
                assertEquals("accepted", outcome(recording, accepted.get(name)), name);
                assertNotEquals("accepted", outcome(real, refused.get(name)), name);
                assertEquals(outcome(real, refused.get(name)), outcome(recording, refused.get(name)), name);
            }));
            List.of(real, recording).forEach(this::assertARefusalAbortsUpToASavepoint);
            assertEquals(List.of("kept"), recording.getBean(RecordedPushes.class).payloads(queue, String.class));
        }
        strict.with("lockstep.recording.strikt", true).assertRefused("lockstep.recording.strikt");
    }

    private void assertARefusalAbortsUpToASavepoint(ConfigurableApplicationContext context) {
        LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
        TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
        Executable refusedPush = () -> refused.get("high priority").accept(lockstep);
        assertThrows(UnexpectedRollbackException.class, () -> transactions.executeWithoutResult(status -> {
            lockstep.push(queue, "undone");
            assertThrows(DataIntegrityViolationException.class, refusedPush);
        }));
        transactions.executeWithoutResult(status -> {
            lockstep.push(queue, "kept");
            Object savepoint = status.createSavepoint();
            assertThrows(DataIntegrityViolationException.class, refusedPush);
            status.rollbackToSavepoint(savepoint);
        });
    }

    @SpringTest
    void ifItIsNotStrictItRecordsThePushAndNamesTheLimit() {
        try (Output output = new Output();
             ConfigurableApplicationContext context = new Application().withoutDatabase().with("lockstep.enabled", false)
                 .with("lockstep.recording.strict", false).start()) {
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            lockstep.push(queue, "fine");
            assertEquals(List.of(), output.linesWith(queue));

            lockstep.pushAll(queue, List.of(1, 2), (one, number) -> one.header("tenantId", "a\nb"));
            lockstep.push(queue, "x".repeat(1_100_000));
            assertEquals(4, context.getBean(RecordedPushes.class).to(queue).size());
            List<String> warnings = output.linesWith(queue);
            assertTrue(warnings.size() == 2 && warnings.stream().allMatch(line -> line.contains("WARN"))
                && warnings.get(0).contains("[a-z0-9._-]{1,64}") && warnings.get(1).contains("1048576 bytes"), warnings::toString);
        }
    }

    @SpringTest(BootVersion.THREE)
    void aSliceRecordsNothingOfARefusedList() {
        try (AnnotationConfigApplicationContext slice = new AnnotationConfigApplicationContext()) {
            slice.register(LockstepRecording.class);
            slice.refresh();
            assertThrows(DataIntegrityViolationException.class,
                () -> slice.getBean(LockstepTemplate.class).pushAll(queue, List.of(1, 10), Push::priority));
            assertEquals(List.of(), slice.getBean(RecordedPushes.class).to(queue));
        }
    }
}
