package dev.lockstep.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.step.Expiry;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepRefusedException.FailedPrecondition;
import dev.lockstep.step.StepRefusedException.Reason;
import dev.lockstep.step.Timer;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.WorkerEvent;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The deprecated members of the API mean what their successors mean. */
@SuppressWarnings("deprecation")
class FormerMembersTest {
    private static final Json VALUE = Json.of(1);

    @QueueHandler(queue = "q", group = "g")
    private interface Annotated {
    }

    @Test
    void keyOperations() {
        KeyOperation.Put put = KeyOperation.put("n", "k", 1, Expiry.NEVER).expect(3);
        KeyOperation.PutIfAbsent first = KeyOperation.putIfAbsent("n", "k", 1, Expiry.NEVER);
        KeyOperation.Delete delete = KeyOperation.delete("n", "k").expect(4);
        KeyOperation.Increment increment = KeyOperation.increment("n", "k", 1, Expiry.NEVER);
        List<KeyOperation> all = List.of(KeyOperation.get("n", "k"), KeyOperation.getMany("n", List.of("k")), put, delete, increment);

        assertEquals(List.of(put.required(), first.required(), delete.required(), increment.required()),
            List.of(put.gate(), first.gate(), delete.gate(), increment.gate()));
        assertEquals(List.of(3L, 4L), List.of(put.expect(), delete.expect()));
        assertEquals(List.of("n get", "n getMany", "n put", "n delete", "n incr"), all.stream().map(o -> o.ns() + " " + o.op()).toList());
    }

    @ParameterizedTest
    @EnumSource(KeyResult.Reason.class)
    void aFailedPreconditionIsALostGate(KeyResult.Reason reason) {
        KeyResult.Lost lost = KeyResult.Lost.valueOf(reason.name());
        KeyResult.Written written = new KeyResult.Written("k", reason, VALUE, 7);
        StepRefusedException refusal = new StepRefusedException("kv_precondition", "m", new FailedPrecondition(2, written));

        assertEquals(written, new KeyResult.Written("k", false, lost, VALUE, 7));
        assertSame(Reason.GATE_LOST, refusal.reason());
        assertEquals(new StepRefusedException.LostGate(2, lost, VALUE, 7), refusal.gate());
        assertEquals(refusal.gate(), new StepRefusedException(Reason.GATE_LOST, "any", "m", refusal.gate()).gate());
    }

    @Test
    void otherOutcomesHaveLostNothing() {
        StepRefusedException refusal = new StepRefusedException(Reason.PAUSED, "any", "m", null);

        assertSame(Reason.PAUSED, refusal.reason());
        assertNull(refusal.gate());
        assertNull(new KeyResult.Written("k", true, null, VALUE, 7).lost());
    }

    @Test
    void timers() {
        Timer.Schedule schedule = new Timer.Schedule("q", "k", "p", Duration.ZERO, "t", Json.of(List.of("€")));

        assertEquals(new Timer.Schedule("q", "k", "p", Duration.ZERO, "t", schedule.payload(), false), schedule);
        assertEquals("[\"€\"]", new String(schedule.payload(), UTF_8));
        assertEquals(Timer.cancel("q", "k"), new Timer.Cancel("q", "k"));
        assertEquals(List.of("schedule", "cancel"), List.of(schedule.op(), Timer.cancel("q", "k").op()));
    }

    @Test
    void handlersAndTheirEvents() {
        QueueHandler options = Annotated.class.getAnnotation(QueueHandler.class);
        MessageHandler<Message> handler = (message, context) -> HandlerResult.completed();
        Consumer<WorkerEvent> events = event -> { };

        assertEquals(new DeployedHandler(Annotated.class, options, null, handler, null, events),
            new DeployedHandler(Annotated.class, options, handler, null, events));
        assertEquals(new WorkerEvent(WorkerEvent.Kind.FAILED, Annotated.class, "q", "g", null, 2, "why", null),
            new WorkerEvent(WorkerEvent.Kind.FAILED, Annotated.class, "q", "g", null, 2, "why"));
    }

    @Test
    void aStepAsTheBodyOfItsCall() {
        Step step = new Step().push("q", "€").producer("not in the body");

        assertEquals("[{\"type\":\"push\",\"queue\":\"q\",\"partition\":\"Default\",\"payload\":\"€\"}]",
            dev.lockstep.testing.Json.read(new String(step.toJson(), UTF_8)).get("operations").toString());
        assertThrows(IllegalArgumentException.class, new Step().push("\uD800", 1)::toJson);
    }
}
