package dev.lockstep.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.fetch.FetchRequest.Changed;
import dev.lockstep.fetch.FetchRequest.Fetch;
import dev.lockstep.fetch.FetchRequest.Lookup;
import dev.lockstep.fetch.FetchRequest.Read;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON is written with single quotes. */
class FetchRequestTest {
    private static byte[] json(String body) {
        return body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static <T> T with(String entry, Function<byte[], T> reader) {
        return reader.apply(json("{'entries':[" + entry + "]}"));
    }

    private static void refused(String body, Function<byte[], ?> reader) {
        assertEquals(ErrorCode.BAD_REQUEST, assertThrows(Refusal.class, () -> reader.apply(json(body)), body).code());
    }

    @Test
    void absentFieldsHaveDefaults() {
        assertEquals(new Fetch(List.of(new Read("q", "Default", 3, 1 << 20)), 0, 1, FetchRequest.NO_LIMIT),
            with("{'queue':'q','offset':3}", FetchRequest::fetch));
        assertEquals(new Fetch(List.of(), 0, 1, FetchRequest.NO_LIMIT), FetchRequest.fetch(json("{}")));
        assertEquals(List.of(new Changed("q", null, null, false, 1000)), with("{'queue':'q'}", FetchRequest::changed));
    }

    @Test
    void aPartitionMayBeANumber() {
        assertEquals("0", with("{'queue':'q','partition':0,'offset':3}", FetchRequest::fetch).reads().get(0).partition());
    }

    @Test
    void sizesAndTimesAreCutToTheirLimits() {
        Fetch fetch = FetchRequest.fetch(json("{'entries':[{'queue':'q','offset':0,'maxBytes':0},{'queue':'q','offset':0,'maxBytes':8388609}],"
            + "'maxWaitMs':30001,'minBytes':9000000}"));
        assertEquals(List.of(1L, 8_388_608L), fetch.reads().stream().map(Read::maxBytes).toList());
        assertEquals(30_000, fetch.maxWaitMillis());
        assertEquals(8_388_608, fetch.minBytes());
        assertEquals(1, with("{'queue':'q','limit':0}", FetchRequest::changed).get(0).limit());
        assertEquals(1000, with("{'queue':'q','limit':1001}", FetchRequest::changed).get(0).limit());
    }

    @Test
    void aCallHas1024EntriesAtMost() {
        String entries = "{'queue':'q','offset':0},".repeat(1023) + "{'queue':'q','offset':0}";
        assertEquals(1024, with(entries, FetchRequest::fetch).reads().size());
        refused("{'entries':[" + entries + ",{'queue':'q','offset':0}]}", FetchRequest::fetch);
    }

    @Test
    void anInstantMayBeTextOrMilliseconds() {
        Lookup lookup = new Lookup("q", "Default", Instant.parse("2026-10-01T09:00:00.5Z"));
        assertEquals(List.of(lookup), with("{'queue':'q','timestamp':'2026-10-01T11:00:00.500+02:00'}", FetchRequest::lookups));
        assertEquals(List.of(lookup), with("{'queue':'q','timestamp':1790845200500}", FetchRequest::lookups));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "ü/\"", "p"})
    void aCursorIsReadBack(String name) {
        assertEquals(List.of(new Changed("q", null, name, false, 1000)),
            with("{'queue':'q','after':'" + FetchRequest.cursor(name) + "'}", FetchRequest::changed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"?", "a", "YQ", "cHg="})
    void otherCursorsAreBad(String cursor) {
        assertEquals(true, with("{'queue':'q','after':'" + cursor + "'}", FetchRequest::changed).get(0).hasBadCursor());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "", "{'entries':{}}", "{'entries':[1]}", "{'entries':[{'offset':0}]}", "{'entries':[{'queue':'','offset':0}]}",
        "{'entries':[{'queue':'q'}]}", "{'entries':[{'queue':'q','offset':-1}]}", "{'entries':[{'queue':'q','offset':1.5}]}",
        "{'entries':[{'queue':1,'offset':0}]}", "{'entries':[{'queue':'a\\u0000','offset':0}]}", "{'maxWaitMs':-1}"})
    void whatIsNoFetchIsRefused(String body) {
        refused(body, FetchRequest::fetch);
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "-1", "1.5", "'yesterday'", "253402300800000"})
    void whatIsNoInstantIsRefused(String timestamp) {
        refused("{'entries':[{'queue':'q','timestamp':" + timestamp + "}]}", FetchRequest::lookups);
    }
}
