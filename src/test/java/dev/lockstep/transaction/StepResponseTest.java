package dev.lockstep.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.github.f4b6a3.uuid.UuidCreator;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.KeyResult.Reason;
import dev.lockstep.step.Position;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepRefusedException.FailedPrecondition;
import dev.lockstep.step.StepResult;
import dev.lockstep.step.StepResult.Acked;
import dev.lockstep.step.StepResult.Pushed;
import dev.lockstep.step.StepResult.TimerSet;
import dev.lockstep.step.StepResult.TimerStatus;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Json;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The responses of contract section A.9, field by field. */
class StepResponseTest {
    private static final StepResult NOTHING = new StepResult(List.of(), List.of(), List.of(), List.of());

    /** The response as JSON with single quotes, without its id. */
    private static String json(StepResponse response) {
        assertEquals(7, response.transactionId().version());
        return Json.write(response).replace("\"transactionId\":\"" + response.transactionId() + "\",", "").replace('"', '\'');
    }

    private static StepResponse committed(Step step, StepResult result) {
        return StepResponse.committed(step, new Outcome(UuidCreator.getTimeOrderedEpochPlus1(), result, null, null), null);
    }

    @Test
    void everyRefusalHasItsOwnId() {
        StepRefusedException refusal = new StepRefusedException(ErrorCode.BAD_REQUEST.wireName(), "wrong");
        assertNotEquals(StepResponse.refused(null, refusal).transactionId(), StepResponse.refused(null, refusal).transactionId());
    }

    @Test
    void committedStepHasNoReason() {
        assertEquals("{'success':true,'results':[]}", json(committed(new Step(), NOTHING)));
    }

    @Test
    void rollbackAndRefusalHaveTheSameForm() {
        String form = "{'success':false,'reason':'bad_request','error':'what was wrong','results':[]}";
        assertEquals(form, json(StepResponse.refused(null, new StepRefusedException(ErrorCode.BAD_REQUEST.wireName(), "what was wrong"))));
        assertEquals(form, json(StepResponse.refused(ErrorCode.BAD_REQUEST, "what was wrong")));
    }

    @Test
    void failedPreconditionSaysWhatTheKeyHolds() {
        Step step = new Step().push("q", 1).push("q", 2).key(KeyOperation.get("n", "a")).once("n", "k", Expiry.NEVER);
        String form = "{'success':false,'reason':'kv_precondition','error':'QKV','results':[],'ok':false,'failedIndex':3,'kvReason':'%s','version':%d,'value':%s}";
        assertEquals(form.formatted("exists", 90102, "{'n':1.10}"), json(failed(step, Reason.EXISTS, "{\"n\":1.10}", 90102)));
        assertEquals(form.formatted("absent", 0, "null"), json(failed(step, Reason.ABSENT, null, 0)));
    }

    private static StepResponse failed(Step step, Reason reason, String value, long version) {
        KeyResult.Written result = new KeyResult.Written("k", reason, value == null ? null : new dev.lockstep.step.Json(value), version);
        return StepResponse.refused(step, new StepRefusedException(ErrorCode.KV_PRECONDITION.wireName(), "QKV", new FailedPrecondition(1, result)));
    }

    @Test
    void resultsAreNumberedThroughAllParts() {
        UUID id = UUID.randomUUID();
        Step step = new Step().push(Push.to("q", 1).transactionId("t")).push(Push.to("q", 2).transactionId("t")).ack(Ack.of("m", 1, null, null))
            .push(Push.to("q", 3).transactionId("u")).key(KeyOperation.delete("n", "k")).timer(Timer.cancel("q", "k"))
            .position(Position.at("q", "g", null, 1)).position(Position.at("q", "h", null, 1));
        StepResult result = new StepResult(List.of(new Acked("m", true)),
            List.of(new Pushed("q", "t", id, false), new Pushed("q", "t", id, true), new Pushed("q", "u", id, false)),
            List.of(new KeyResult.Written("k", null, null, 0)), List.of(new TimerSet("q", "k", TimerStatus.ABSENT, null, null, null)));
        assertEquals(("""
            {'success':true,'results':[{'index':0,'type':'push','success':true,'transactionId':'t','messageId':'%1$s','queueName':'q'},\
            {'index':1,'type':'push','success':true,'transactionId':'t','messageId':'%1$s','queueName':'q','duplicate':true},\
            {'index':2,'type':'ack','success':true,'transactionId':'m','error':null,'dlq':true},\
            {'index':3,'type':'push','success':true,'transactionId':'u','messageId':'%1$s','queueName':'q'},\
            {'index':4,'op':'delete','applied':true,'key':'k','value':null,'version':0,'opIndex':0,'type':'kv'},\
            {'ok':false,'status':'absent','queue':'q','timerKey':'k','txn':null,'opIndex':0,'index':5,'type':'timer'},\
            {'index':6,'opIndex':0,'type':'position','success':true},\
            {'index':7,'opIndex':1,'type':'position','success':true}]}""").formatted(id), json(committed(step, result)));
    }
}
