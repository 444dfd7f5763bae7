package dev.lockstep.ack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.Ack;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bodies of contract section B.4. */
class AckParserTest {
    private static List<Ack> parse(String body) {
        return AckParser.parse(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static Ack only(String body) {
        List<Ack> items = parse(body);
        assertEquals(1, items.size());
        return items.get(0);
    }

    private static String refusal(String body) {
        Refusal refusal = assertThrows(Refusal.class, () -> parse(body));
        assertEquals(ErrorCode.BAD_BODY, refusal.code());
        assertTrue(refusal.getMessage().startsWith("bad ack body: "), refusal.getMessage());
        return refusal.getMessage().substring("bad ack body: ".length());
    }

    // -- one ----------------------------------------------------------------------------------------------

    @Test
    void readsASingleAck() {
        assertEquals(List.of(new Ack("t", 42, "g", "lease", Ack.Status.FAILED, "why")),
            parse("{'transactionId':'t','partitionId':'42','leaseId':'lease','status':'failed','error':'why','consumerGroup':'g'}"));
    }

    @Test
    void readsNullAsAbsent() {
        assertEquals(List.of(new Ack("t", 42, "__QUEUE_MODE__", null, Ack.Status.COMPLETED, null)),
            parse("{'transactionId':'t','partitionId':'42','leaseId':null,'status':null,'error':null,'consumerGroup':null,'acknowledgments':null}"));
    }

    @Test
    void readsAnEmptyObjectAsOneAck() {
        assertEquals(List.of(new Ack("", AckParser.NO_PARTITION, "__QUEUE_MODE__", null, Ack.Status.COMPLETED, null)), parse("{}"));
    }

    @Test
    void ignoresUnknownFields() {
        assertEquals("t", only("{'transactionId':'t','workerId':'w','x':[{}],'partitionId':'1'}").transactionId());
    }

    // -- many ---------------------------------------------------------------------------------------------

    @Test
    void prefersTheArrayAndKeepsItsOrder() {
        List<Ack> acks = parse("""
            {'consumerGroup':'g','transactionId':'single','partitionId':'9','status':'dlq','acknowledgments':[
             {'transactionId':'b','partitionId':'2','status':'retry'},{'transactionId':'a','partitionId':'1','error':'e','leaseId':'l'}]}""");
        assertEquals(List.of(new Ack("b", 2, "g", null, Ack.Status.RETRY, null), new Ack("a", 1, "g", "l", Ack.Status.COMPLETED, "e")),
            acks);
    }

    @Test
    void readsTheSingleFieldsBesideAnEmptyArray() {
        assertEquals("single", only("{'transactionId':'single','partitionId':'9','acknowledgments':[]}").transactionId());
    }

    @Test
    void readsTheGroupAtTheTopLevelOnly() {
        assertEquals("__QUEUE_MODE__", parse("{'acknowledgments':[{'transactionId':'t','partitionId':'1','consumerGroup':'g'}]}").get(0)
            .consumerGroup());
    }

    // -- the fields ---------------------------------------------------------------------------------------

    @ParameterizedTest
    @ValueSource(strings = {"null", "''", "5", "{}", "[]", "true"})
    void readsAGroupThatIsNoTextAsQueueMode(String group) {
        assertEquals("__QUEUE_MODE__", only("{'consumerGroup':" + group + "}").consumerGroup());
    }

    @ParameterizedTest
    @CsvSource({"completed,COMPLETED", "success,COMPLETED", "'',COMPLETED", "failed,FAILED", "Failed,FAILED", "FAILED,FAILED",
        "retry,RETRY", "RETRY,RETRY", "dlq,DEAD_LETTER", "Dlq,DEAD_LETTER"})
    void readsTheStatusInAnyCase(String text, Ack.Status status) {
        assertEquals(status, AckParser.status(text));
        assertEquals(status, only("{'status':'" + text + "'}").status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'status':'nack'}", "{'status':' dlq'}", "{'acknowledgments':[{},{'status':'acked'}]}", "{'success':false}",
        "{'success':false,'status':''}", "{'acknowledgments':[{'success':false}]}", "{'success':false,'acknowledgments':[{}]}"})
    void refusesWhatWouldCompleteAFailedJob(String body) {
        Refusal refusal = assertThrows(Refusal.class, () -> only(body));
        assertEquals(ErrorCode.BAD_BODY, refusal.code());
        assertTrue(refusal.getMessage().contains("failed, retry or dlq"), refusal.getMessage());
    }

    @Test
    void letsTheStatusDecideBesideSuccess() {
        assertEquals(Ack.Status.FAILED, only("{'success':false,'status':'failed'}").status());
        assertEquals(Ack.Status.COMPLETED, only("{'success':true}").status());
    }

    @ParameterizedTest
    @CsvSource({"0,0", "42,42", "007,7", "999999999999999999,999999999999999999"})
    void readsPartitionIds(String text, long id) {
        assertEquals(id, AckParser.partitionId(text));
        assertEquals(id, only("{'partitionId':'" + text + "'}").partitionId());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abc", "12x", "1 2", "-1", "+1", "1.0", "0x1", " 1", "1\\n", "\u0661", "9999999999999999999",
        "7d444840-9dc0-11d1-b245-5ffdce74fad2"})
    void readsOtherTextsAsNoPartition(String text) {
        assertEquals(AckParser.NO_PARTITION, only("{'partitionId':'" + text + "'}").partitionId());
    }

    @Test
    void replacesANulInAnError() {
        assertEquals("a\ufffdb", only("{'error':'a\\u0000b'}").error());
    }

    // -- refusals -----------------------------------------------------------------------------------------

    @ParameterizedTest
    @ValueSource(strings = {"", "not json", "{", "{'a':}", "[1,]", "{} {}", "{'transactionId':'\\ud800'}", "[[[[[[", "{'a':'\\ud800'}"})
    void refusesABodyThatIsNoJson(String body) {
        refusal(body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "5", "'text'", "null", "[{'transactionId':'t'}]"})
    void refusesABodyThatIsNoObject(String body) {
        assertEquals("it is no object", refusal(body));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "'x'", "5", "true"})
    void refusesAcknowledgmentsThatAreNoArray(String value) {
        assertEquals("acknowledgments must be an array", refusal("{'acknowledgments':" + value + "}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "'t'", "null", "[]"})
    void refusesAnAcknowledgmentThatIsNoObject(String item) {
        assertEquals("acknowledgment at index 1 is not an object", refusal("{'acknowledgments':[{'transactionId':'t'}," + item + "]}"));
    }

    @ParameterizedTest
    @CsvSource({"transactionId", "partitionId", "leaseId", "status", "error"})
    void refusesFieldsThatAreNoStrings(String field) {
        for (String value : new String[] {"5", "true", "[]", "{}"}) {
            assertEquals("it: " + field + " must be a string", refusal("{'" + field + "':" + value + "}"));
            assertEquals("acknowledgment at index 0: " + field + " must be a string",
                refusal("{'acknowledgments':[{'" + field + "':" + value + "}]}"));
        }
    }

    @ParameterizedTest
    @CsvSource({"transactionId", "partitionId", "leaseId", "status"})
    void refusesANulInOtherFields(String field) {
        assertEquals("it: " + field + " holds a NUL", refusal("{'" + field + "':'a\\u0000'}"));
    }

    @Test
    void refusesANulInTheGroup() {
        assertEquals("consumerGroup holds a NUL", refusal("{'consumerGroup':'a\\u0000'}"));
    }
}
