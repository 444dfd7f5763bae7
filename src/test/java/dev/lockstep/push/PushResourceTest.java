package dev.lockstep.push;

import static dev.lockstep.message.MessageSamples.message;
import static dev.lockstep.message.MessageSamples.quoted;
import static dev.lockstep.message.MessageSamples.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.message.MessageSamples.State;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PushDecision;
import dev.lockstep.message.PushDecision.Result;
import dev.lockstep.message.PushDecision.Status;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.push.PushResponses.ItemResponse;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The body and the response of contract section B.1. */
class PushResourceTest {
    private static final UUID STORED = UUID.fromString("0199a7c2-61f0-7b02-9a4c-0e5d3f2b8c11");

    @Test
    void readsItemsInOrder() {
        List<Push> items = PushResource.parse(quoted("""
            {'items':[{'queue':'b','payload':1},{'queue':'a','payload':[1.10],'partition':'p','transactionId':'t'}],'bufferMs':100,'other':null}"""));
        assertEquals(List.of(new Push("b", "Default", null, null, Json.checked("1")),
            new Push("a", "p", "t", null, Json.checked("[1.10]"))), items);
    }

    @Test
    void acceptsNoItems() {
        assertEquals(List.of(), PushResource.parse(quoted("{'items':[]}")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", "5", "null", "'text'", "{'items':null}", "{'items':{}}", "{'items':'x'}", "{'items':5}",
        "[{'queue':'q','payload':1}]"})
    void requiresAnArrayOfItems(String body) {
        assertEquals("bad push body: it has no array of items", badBody(body));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "not json", "{", "{'items':[1,]}", "{'items':[]} {}", "{'items':[{'queue':'q','payload':'\\ud800'}]}"})
    void refusesABodyThatIsNoJson(String body) {
        assertTrue(badBody(body).startsWith("bad push body: "));
    }

    @Test
    void namesTheFirstInvalidItem() {
        assertEquals("bad push body: item at index 1: payload is required",
            badBody("{'items':[{'queue':'q','payload':1},{'queue':'q'},5,{'payload':1}]}"));
        assertEquals("bad push body: item at index 2 is not an object", badBody("{'items':[{'queue':'q','payload':1},{'queue':'q','payload':1},5]}"));
    }

    private static String badBody(String body) {
        Refusal refusal = assertThrows(Refusal.class, () -> PushResource.parse(quoted(body)));
        assertEquals(ErrorCode.BAD_BODY, refusal.code());
        return refusal.getMessage();
    }

    @Test
    void refusesTheWholeCallIfANameOrATransactionIdIsTooLong() {
        LimitRefusal name = assertThrows(LimitRefusal.class, () -> PushResource.parse(utf8("{\"items\":[{\"queue\":\"q\",\"payload\":1},{\"queue\":\"q\","
            + "\"payload\":1,\"partition\":\"" + "p".repeat(411) + "\"}]}")));
        assertEquals(ErrorCode.NAME_TOO_LONG, name.code());
        LimitRefusal id = assertThrows(LimitRefusal.class, () -> PushResource.parse(utf8("{\"items\":[{\"queue\":\"q\",\"payload\":1,\"transactionId\":\""
            + "t".repeat(65_536) + "\"}]}")));
        assertEquals(ErrorCode.BAD_REQUEST, id.code());
    }

    @Test
    void limitsTheDepthOfPayloads() {
        String payload = "[".repeat(997) + "]".repeat(997);
        assertEquals(payload, PushResource.parse(quoted("{'items':[{'queue':'q','payload':" + payload + "}]}")).get(0).payload().text());
        badBody("{'items':[{'queue':'q','payload':[" + payload + "]}]}");
        badBody("{'items':[{'queue':'q','payload':" + "[".repeat(10_000) + "]}]}");
    }

    @Test
    void reportsRepeatsAndDuplicatesAlike() {
        PushDecision decision = PushDecision.of(List.of(message("a", "same"), message("a", "same"), message("a", "known")),
            new State().partition("q", "a", 10, 0).stored(10, "known", STORED, 3).build());
        UUID queued = decision.results().get(0).original().messageId();
        assertEquals(List.of(new ItemResponse(0, queued, "same", "q", "queued", 0L, null),
            new ItemResponse(1, queued, "same", "q", "duplicate", 0L, null),
            new ItemResponse(2, STORED, "known", "q", "duplicate", 3L, null)),
            IntStream.range(0, 3).mapToObj(i -> ItemResponse.of(i, decision.results().get(i))).toList());
    }

    @Test
    void reportsAnIdForMessagesThatAreNotStored() {
        NewMessage buffered = message("a", null).identified();
        assertEquals(new ItemResponse(1, buffered.messageId(), buffered.messageId().toString(), "q", "buffered", null, null),
            ItemResponse.of(1, new Result(buffered, Status.BUFFERED, null)));
        ItemResponse tooLarge = ItemResponse.tooLarge(2, message("a", null));
        assertEquals(tooLarge.messageId().toString(), tooLarge.transactionId());
        assertEquals("error", tooLarge.status());
    }
}
