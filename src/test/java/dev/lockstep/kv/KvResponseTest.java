package dev.lockstep.kv;

import static dev.lockstep.kv.KvSamples.NOW;
import static dev.lockstep.kv.KvSamples.decide;
import static dev.lockstep.kv.KvSamples.expiringRow;
import static dev.lockstep.kv.KvSamples.operations;
import static dev.lockstep.kv.KvSamples.results;
import static dev.lockstep.kv.KvSamples.row;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.kv.KvPages.PageRequest;
import dev.lockstep.kv.KvPages.PageRow;
import dev.lockstep.kv.KvState.Row;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The responses of the KV routes as JSON (contract sections C.1 and C.3). */
class KvResponseTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static void isJson(String expected, Object response) throws JsonProcessingException {
        assertEquals(expected.replace('\'', '"'), JSON.writeValueAsString(response));
    }

    private static KvResource.Results response(String array, Row... rows) {
        List<KeyOperation> operations = operations(array);
        List<KeyResult> results = results(decide(array, rows));
        return KvResource.Results.of(IntStream.range(0, results.size()).mapToObj(i -> KvResponse.of(operations.get(i), results.get(i))).toList());
    }

    @Test
    void writesHaveAReasonOnlyIfTheyWereNotApplied() throws JsonProcessingException {
        isJson("""
            {'results':[{'index':0,'op':'putIfAbsent','applied':true,'key':'a','value':{'n':1.10},'version':100},\
            {'index':1,'op':'delete','applied':false,'reason':'absent','key':'b','value':null,'version':0}]}""",
            response("[{'op':'putIfAbsent','ns':'n','key':'a','value':{'n':1.10},'forever':true},{'op':'delete','ns':'n','key':'b'}]"));
    }

    @Test
    void readsHaveTimes() throws JsonProcessingException {
        isJson("""
            {'results':[{'index':0,'op':'get','found':true,'key':'a','value':[1e400],'version':3,'expiresAt':null,\
            'updatedAt':'2026-03-01T11:51:40+00:00'},\
            {'index':1,'op':'get','found':false,'key':'b'},\
            {'index':2,'op':'getMany','rows':[],'missing':['c'],'truncated':false},\
            {'index':3,'op':'getPrefix','rows':[],'truncated':false,'nextAfter':null}]}""",
            response("""
                [{'op':'get','ns':'n','key':'a'},{'op':'get','ns':'n','key':'b'},{'op':'getMany','ns':'n','keys':['c']},
                 {'op':'getPrefix','ns':'n','prefix':'p'}]""", row("a", "[1e400]", 3)));
    }

    @Test
    void rowsHaveNoValueIfOnlyKeysWereAskedFor() throws JsonProcessingException {
        Row row = expiringRow("k", "null", 3, NOW.plusNanos(1_500_000));
        isJson("""
            {'key':'k','value':null,'version':3,'expiresAt':'2026-03-01T12:00:00.0015+00:00','updatedAt':'2026-03-01T11:51:40+00:00'}""",
            KvResponse.Row.of(row.entry(false)));
        isJson("{'key':'k','version':3,'expiresAt':'2026-03-01T12:00:00.0015+00:00','updatedAt':'2026-03-01T11:51:40+00:00'}",
            KvResponse.Row.of(row.entry(true)));
    }

    @Test
    void truncatedPageNamesItsLastKey() throws JsonProcessingException {
        KeyResult.Read page = new KeyResult.Read(List.of(row("p1", "1", 1).entry(true), row("p2", "1", 1).entry(true)), List.of(), true);
        assertEquals("p2", ((KvResponse.Page) KvResponse.of(new KeyOperation.GetPrefix("n", "p", "", 2, true), page)).nextAfter());
    }

    /** To an incr a key without a number counts as 0 (contract section C.3). */
    @Test
    void failedIncrementReturnsTheCurrentNumber() {
        assertEquals(new KvResponse.Written("incr", false, "limit", "k", "0", 0), failedIncrement());
        assertEquals(new KvResponse.Written("incr", false, "limit", "k", "1.5", 7), failedIncrement(row("k", "1.50", 7)));
        assertEquals(new KvResponse.Written("incr", false, "type", "k", "0", 7), failedIncrement(row("k", "\"text\"", 7)));
        assertEquals(new KvResponse.Written("incr", false, "type", "k", "0", 7), failedIncrement(row("k", "null", 7)));
    }

    private static KvResponse failedIncrement(Row... rows) {
        return response("[{'op':'incr','ns':'n','key':'k','delta':5,'max':3,'forever':true}]", rows).results().get(0).result();
    }

    @Test
    void failedPreconditionNamesTheOperation() throws JsonProcessingException {
        String call = "[{'op':'get','ns':'n','key':'a'},{'op':'putIfAbsent','ns':'n','key':'k','value':1,'forever':true,'required':true}]";
        isJson("{'ok':false,'reason':'kv_precondition','failedIndex':1,'kvReason':'exists','version':9,'value':'first'}",
            KvResource.Failed.of(operations(call), decide(call, row("k", "\"first\"", 9)).failedPrecondition().orElseThrow()));
    }

    @Test
    void refusalHasAKindAReasonAndADetail() throws JsonProcessingException {
        isJson("{'error':'kv_bad_request','reason':'kv_bad_ttl','detail':'d'}", KvRoutes.Refused.of(new Refusal(ErrorCode.KV_BAD_TTL, "d")));
        isJson("{'error':'payload_too_large','reason':'kv_key_too_large','detail':'d'}",
            KvRoutes.Refused.of(new Refusal(ErrorCode.KV_KEY_TOO_LARGE, "d")));
        isJson("{'error':'kv_bad_request','reason':'kv_bad_body','detail':'d'}", KvRoutes.Refused.of(new Refusal(ErrorCode.KV_BAD_BODY,
                "d")));
    }

    @Test
    void consolePageHasSixDigitsAndExpiryOnRequest() throws JsonProcessingException {
        PageRow expired = new PageRow("k", 1, 3L, NOW, NOW, true);
        isJson("""
            {'rows':[{'key':'k','version':3,'expiresAt':'2026-03-01T12:00:00.000000Z','updatedAt':'2026-03-01T12:00:00.000000Z'}],\
            'truncated':false,'nextAfter':null}""",
            KvConsoleResource.Page.of(new PageRequest("n", "", "", 5, true, false), List.of(expired), Map.of(), false));
        isJson("""
            {'rows':[{'key':'k','value':1,'version':4,'expiresAt':'2026-03-01T12:00:00.000000Z','updatedAt':'2026-03-01T11:51:40.000000Z',\
            'expired':true}],'truncated':true,'nextAfter':'k'}""",
            KvConsoleResource.Page.of(new PageRequest("n", "", "", 1, false, true), List.of(expired),
                Map.of("k", expiringRow("k", "1", 4, NOW).entry(false)), true));
    }
}
