package dev.lockstep.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.batch.Batches;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.SmallSteps;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StepCallTest {
    private static final String ACK = "{'type':'ack','transactionId':'%s','partitionId':'%d','consumerGroup':'%s'}";
    private static final Caller PRODUCER = new Caller(Caller.DEFAULT_TENANT, "producer");
    private static final Caller OTHER_TENANT = new Caller(UUID.fromString("00000000-0000-0000-0000-000000000002"), null);

    @Test
    void stepsThatChangeDifferentThingsShareABatch() {
        assertTrue(Batches.canShare(call(operations(ACK.formatted("t", 1, "g"), push("p", "a"))),
            call(operations(ACK.formatted("t", 2, "g"), push("p", "b"))), call(operations(ACK.formatted("t", 1, "h"), push("q", "a"))),
            call(kv("put", "one")), call(kv("put", "two")), call(timer("one")), call(timer("two")),
            call("{'kv':[{'op':'get','ns':'n','key':'one'}]}")));
    }

    @Test
    void stepsThatChangeTheSameThingDoNotShareABatch() {
        assertFalse(Batches.canShare(call(operations(ACK.formatted("t", 1, "g"))), call(operations(ACK.formatted("u", 1, "g")))));
        assertFalse(Batches.canShare(call(kv("put", "k")), call(kv("put", "k"))));
        assertFalse(Batches.canShare(call(timer("t")), call(timer("t"))));
        assertFalse(Batches.canShare(call(operations(push("p", "a"))), call(operations(push("p", "a")))));
    }

    @Test
    void onlyStepsThatLockDifferentThingsRunAtOnce() {
        assertTrue(Batches.canRunAtOnce(call(operations(ACK.formatted("t", 1, "g"), push("p", "a"))),
            call(operations(ACK.formatted("t", 2, "g"), push("q", "a")))));
        assertFalse(Batches.canRunAtOnce(call(operations(push("p", "a"))), call(operations(push("p", "b")))));
        assertFalse(Batches.canRunAtOnce(call(operations(ACK.formatted("t", 1, "g"))), call(operations(ACK.formatted("u", 1, "g")))));
        assertFalse(Batches.canRunAtOnce(call(kv("put", "k")), call(kv("put", "k"))));
        assertFalse(Batches.canRunAtOnce(call(timer("t")), call(timer("t"))));
    }

    @Test
    void stepsOfDifferentCallersDoNotShareABatch() {
        assertFalse(Batches.canShare(call(kv("put", "one")), StepCall.of(PRODUCER, StepSamples.parse(kv("put", "two")), null)));
        assertFalse(Batches.canShare(call(kv("put", "one")), StepCall.of(OTHER_TENANT, StepSamples.parse(kv("put", "two")), null)));
    }

    @Test
    void aBatchTakesStepsUpToTheLimitOfParts() {
        assertTrue(callOf(SmallSteps.MAX_PARTS).fitsBatch());
        assertFalse(callOf(SmallSteps.MAX_PARTS + 1).fitsBatch());
    }

    @Test
    void aBatchTakesStepsUpToTheLimitOfCharacters() {
        String value = "v".repeat(SmallSteps.MAX_CHARACTERS / 2 - 2);
        assertTrue(callOf(new Step().push("q", value).put("n", "k", value, Expiry.NEVER)).fitsBatch());
        assertFalse(callOf(new Step().push("q", value).put("n", "k", value + "v", Expiry.NEVER)).fitsBatch());
        assertFalse(callOf(new Step().push("q", value + value).timer(Timer.schedule("q", "k", Duration.ZERO, "t", "payload"))).fitsBatch());
    }

    @Test
    void stepsWithPositionsOrReadsOfManyKeysNeedTheirOwnTransaction() {
        assertFalse(call("{'positions':[{'queue':'q','consumerGroup':'g','offset':1}]}").fitsBatch());
        assertFalse(call("{'kv':[{'op':'getMany','ns':'n','keys':['k']}]}").fitsBatch());
    }

    private static StepCall call(String body) {
        return StepCall.of(Caller.ANONYMOUS, StepSamples.parse(body), null);
    }

    private static StepCall callOf(Step step) {
        return StepCall.of(Caller.ANONYMOUS, step, null);
    }

    private static StepCall callOf(int pushes) {
        return call(operations(Collections.nCopies(pushes, push("p", "a")).toArray(String[]::new)));
    }

    private static String operations(String... operations) {
        return "{'operations':[" + String.join(",", operations) + "]}";
    }

    private static String push(String partition, String transactionId) {
        return "{'type':'push','queue':'q','partition':'%s','transactionId':'%s','payload':1}".formatted(partition, transactionId);
    }

    private static String kv(String op, String key) {
        return "{'kv':[{'op':'%s','ns':'n','key':'%s','value':1,'forever':true}]}".formatted(op, key);
    }

    private static String timer(String key) {
        return "{'timers':[{'op':'schedule','queue':'q','timerKey':'%s','delayMs':1,'txn':'x','payload':'MQ=='}]}".formatted(key);
    }

    // -- leases of acks (contract section A.3) -------------------------------------------------------------------

    private static final String A = "0199a7c2-5e1b-7f3a-8c21-4d9e0b6a1f37";
    private static final String B = "0199a7c2-5e1b-7f3a-8c21-4d9e0b6a1f38";

    /** The leases that the acks get; null for none. */
    private static List<String> leases(List<String> leasesOfStep, String... leasesOfAcks) {
        Step step = new Step().push("q", 1);
        leasesOfStep.forEach(step::lease);
        for (String lease : leasesOfAcks) {
            step.ack(Ack.of("t", 1, "g", lease));
        }
        return callOf(step).acks().stream().map(Ack::leaseId).toList();
    }

    @Test
    void ackKeepsItsOwnLease() {
        assertEquals(List.of(A), leases(List.of(), A));
        assertEquals(List.of(A), leases(List.of(B), A));
        assertEquals(List.of(A, B), leases(List.of(), A, B));
        assertEquals(List.of(A, B), leases(List.of(A, B), A, B));
    }

    @Test
    void ackWithoutLeaseGetsTheOnlyOneThatTheStepNames() {
        assertEquals(List.of(A, A), leases(List.of(A), null, null));
        assertEquals(List.of(A, A), leases(List.of(A, A), null, ""));
        assertEquals(List.of(A, A, A), leases(List.of(), null, A, null));
        assertEquals(List.of(A, A), leases(List.of("", A, ""), "", null));
        assertEquals(List.of("unknown"), leases(List.of("unknown"), (String) null));
    }

    @Test
    void ackWithoutLeaseGetsNoneIfTheStepNamesSeveral() {
        assertEquals(Arrays.asList(null, null), leases(List.of(A, B), null, ""));
        assertEquals(Arrays.asList(A, null, B), leases(List.of(), A, null, B));
        assertEquals(Arrays.asList(A, null), leases(List.of(B), A, null));
        assertEquals(Arrays.asList(A, null, A + ".2"), leases(List.of(), A, null, A + ".2"));
    }

    @Test
    void ackGetsNoLeaseIfTheStepNamesNone() {
        assertEquals(Arrays.asList(null, null), leases(List.of(), null, ""));
        assertEquals(Arrays.asList((String) null), leases(List.of("", ""), (String) null));
    }
}
