package dev.lockstep.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ContainedTextTest {
    private static Finding find(String text, Map<String, String> headers, String payload) {
        return new ContainedText(text).in(new MessageFilter.Subject("queue", "partition", "id", headers, payload));
    }

    private static String base64(byte[] bytes) {
        return '"' + Base64.getEncoder().encodeToString(bytes) + '"';
    }

    @Test
    void findsATextHoweverItIsEscaped() {
        String payload = "{\"to\":\"j\\u00F6rg\\u0040a\\/b \\ud83d\\ude00 $1 \\\"x\\\" c:\\\\u0041\"}";
        for (String text : List.of("jörg@a/b", "😀", "$1 \"x\"", "c:\\u0041", "\"to\":\"j", "\\u00F6")) {
            assertEquals(Finding.MATCH, find(text, Map.of(), payload), text);
        }
        for (String text : List.of("Jörg", "j.rg", "c:\\A", "queue", "partition")) {
            assertEquals(Finding.NO_MATCH, find(text, Map.of(), payload), text);
        }
    }

    @Test
    void findsATextAsItWasSentAndAsItIsShown() {
        String payload = "{\"id\": 15, \"name\": \"Berg, Anna\"}";
        assertEquals(List.of(Finding.MATCH, Finding.MATCH, Finding.NO_MATCH),
            Stream.of("\"id\": 15, \"n", "\"id\":15,\"n", "Berg,Anna").map(text -> find(text, Map.of(), payload)).toList());
    }

    @Test
    void readsJsonInsideAStringUpToALimit() {
        String payload = "\"M\\u00fcller\"";
        for (int nesting = 0; nesting <= ContainedText.MAX_NESTING; nesting++) {
            assertEquals(Finding.MATCH, find("Müller", Map.of(), payload), payload);
            payload = "[" + TextNode.valueOf(payload) + "]";
        }
        assertEquals(Finding.NO_MATCH, find("Müller", Map.of(), payload));
        assertEquals(Finding.NO_MATCH, find("c:A", Map.of(), "\"c:\\\\u0041\""));
    }

    @Test
    void ignoresWhiteSpaceBetweenTokensAndNowhereElse() {
        String payload = "{\"name\":\"Berg,Anna\",\"ids\":[1,2]}";
        for (String text : List.of("\"name\": \"Berg", "name\" : \"Berg", "[ 1,\n 2 ]", "Anna\", \"ids")) {
            assertEquals(Finding.MATCH, find(text, Map.of(), payload), text);
        }
        for (String text : List.of("Berg, Anna", "\"Berg, Anna\"", " ", "An na")) {
            assertEquals(Finding.NO_MATCH, find(text, Map.of(), payload), text);
        }
    }

    @Test
    void readsJmsBodiesAndProperties() {
        String json = "{\"to\":\"j\\u00f6rg\"}";
        assertEquals(Finding.MATCH, find("jörg", Map.of("jms-body", "bytes"), base64(json.getBytes(StandardCharsets.UTF_8))));
        assertEquals(Finding.NO_MATCH, find("jürg", Map.of("jms-body", "bytes"), base64(json.getBytes(StandardCharsets.UTF_8))));
        assertEquals(Finding.MATCH, find("jörg", Map.of("jms-body", "text"), "\"{\\\"to\\\":\\\"j\\\\u00f6rg\\\"}\""));
        assertEquals(Finding.MATCH, find("jörg", Map.of("jms-properties", json), "1"));
    }

    @Test
    void doesNotKnowWhatItCannotRead() {
        assertEquals(Finding.UNREADABLE, find("ada", Map.of(), null));
        assertEquals(Finding.UNREADABLE, find("ada", Map.of("jms-body", "bytes"), base64(new byte[] {-1, -1})));
        assertEquals(Finding.MATCH, find("ada", Map.of("to", "ada"), null));
    }

    @Test
    void oneFilterThatFailsOutweighsOneThatDoesNotKnow() {
        assertEquals(List.of(Finding.UNREADABLE, Finding.NO_MATCH, Finding.UNREADABLE),
            Stream.of(Finding.values()).map(Finding.UNREADABLE::and).toList());
        assertEquals(List.of(Finding.UNREADABLE, Finding.NO_MATCH, Finding.UNREADABLE),
            Stream.of(Finding.values()).map(one -> one.and(Finding.UNREADABLE)).toList());
    }
}
