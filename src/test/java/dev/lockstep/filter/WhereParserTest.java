package dev.lockstep.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.step.Json;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WhereParserTest {
    private static final MessageFilter.Subject MESSAGE = new MessageFilter.Subject("q", "p", "t", Map.of("a.b", "o'clock"),
        "{\"n\":1,\"s\":\"1\",\"z\":-0.0,\"nil\":null,\"w\":[0,{\"x\":true}],\"o\":{\"a\":1,\"b\":[2]},\"d\":1,\"d\":2,\"e\":\"😀\"}");

    private static void assertRefused(String filter) {
        assertEquals(ErrorCode.BAD_WHERE, assertThrows(Refusal.class, () -> WhereParser.parse(filter)).code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "data.n == 1.0", "data.s<>1", "data.z = 0", "data.n>=1 AND data.n<2e0", "data.nil EXISTS", "data.d = 2",
        "data.nil = NULL", "data.w.1.x = true", "headers.a.b in ['x', 'o''clock']", "headers.a.b prefix 'o\\''", "queue !prefix \"x\"",
        "data.e > '\uFFFD'", "[[\"data.o\",\"=\",{\"b\":[2.0],\"a\":1}]]", "[{\"field\":\"data.nil\",\"op\":\"=\"}]", "partition <= 'p'",
        "[[\"data.n\",\" = \",1]]", "data.n\u00a0= 1"})
    void holds(String filter) {
        assertTrue(WhereParser.parse(filter).matches(MESSAGE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data.s = 1", "data.s > 0", "data.n !prefix 'x'", "data.none != 1", "headers.none !prefix 'x'", "data.n in ()",
        "data.w.2 exists", "data.n.x exists", "data.x exists", "data.n = 1 and transactionId = 'u'", "data.n < 1"})
    void doesNotHold(String filter) {
        assertFalse(WhereParser.parse(filter).matches(MESSAGE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data = 1 or data = 2", "offset = 0", "data. = 1", "headers.A = ''", "headers exists", "data = 'x", "data = x",
        "data = 01", "data < true", "data prefix 1", "data in (1]", "data in (1,)", "data = 1e999", "data = 1 and", "[1]", "[[\"data\"]]",
        "[[\"data\",\"=\",1,2]]", "[{\"field\":\"data\",\"op\":\"=\",\"val\":1}]",
        "[[\"data\",\"=\",\"\\ud800\"]]", "[] x"})
    void refuses(String filter) {
        assertRefused(filter);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "0", "\"no\""})
    void ignoresTheValueOfExistsWithAWarning(String value) {
        String filter = "[[\"data.n\",\"exists\"," + value + "]]";
        assertEquals(WhereParser.parse("data.n exists").stored(), WhereParser.parse(filter).stored());
        assertEquals(1, Warnings.of(() -> WhereParser.parse(filter)).size());
        assertEquals(List.of(), Warnings.of(() -> WhereParser.parse(filter.replace(value, "true"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"headers.n > 5", "partition = 5", "transactionId != 5", "headers.n in ('a', 5)"})
    void refusesANumberWhereTheFieldIsAlwaysAString(String filter) {
        assertTrue(assertThrows(Refusal.class, () -> WhereParser.parse(filter).requireSound()).getMessage().contains("in quotes"));
        assertEquals(Optional.empty(), WhereParser.parse(filter.replace("5", "'5'") + " and data = 5 and queue exists").fault());
        assertEquals(WhereParser.parse(filter).stored(), WhereParser.ofStored(filter).stored());
    }

    @Test
    void showsArraysInRoundBrackets() {
        assertEquals("data = ('a', (1, 2))", WhereParser.parse("[[\"data\",\"=\",[\"a\",[1,2]]]]").text());
    }

    @Test
    void readsWhatWasStoredUnderHigherLimits() {
        String condition = "data.n in (" + "0, ".repeat(64) + "1)";
        assertTrue(WhereParser.ofStored(String.join(" and ", Collections.nCopies(17, condition))).matches(MESSAGE));
    }

    @Test
    void hasLimits() {
        assertLimit(16, n -> String.join(" and ", Collections.nCopies(n, "data exists")));
        assertLimit(16, n -> "data" + ".a".repeat(n) + " exists");
        assertLimit(64, n -> "data in " + Collections.nCopies(n, 1));
        assertLimit(16_384, n -> "data='" + "\"".repeat(n - 7) + "'");
        assertLimit(32, n -> "[[\"data\",\"=\"," + "[".repeat(n - 2) + "]".repeat(n));
    }

    private static void assertLimit(int most, IntFunction<String> filter) {
        String stored = WhereParser.parse(filter.apply(most)).stored();
        assertEquals(stored, WhereParser.ofStored(stored).stored());
        assertRefused(filter.apply(most + 1));
    }

    @Test
    void anyStringIsTheSameInBothFormsAndEqualsItself() {
        Random random = new Random(36);
        for (int i = 0; i < 2000; i++) {
            String value = Json.of(mixture(random, "'", "\"", "\\", " and ", "\0", "\n", "é", ")", ",", ";--")).text();
            Where list = WhereParser.parse("[[\"data\",\"IN\",[" + value + "," + random.nextGaussian() * 1e9 + "]]]");
            assertEquals(list.stored(), WhereParser.parse(list.text()).stored());
            assertTrue(list.matches(new MessageFilter.Subject("q", "p", "t", Map.of(), value)), value);
        }
    }

    @Test
    void anyTextIsAFilterOrIsRefused() {
        Random random = new Random(63);
        for (int i = 0; i < 20_000; i++) {
            String text = mixture(random, "data", "data.n=", "[[\"data\",", "\"<\",", " in (", " and ", "1", "-", ".", "'", "\\", "]", ")");
            Where where;
            try {
                where = WhereParser.parse(text);
            } catch (Refusal e) {
                assertEquals(ErrorCode.BAD_WHERE, e.code(), text);
                continue;
            }
            assertEquals(where.matches(MESSAGE), WhereParser.ofStored(where.stored()).matches(MESSAGE), text);
        }
    }

    private static String mixture(Random random, String... parts) {
        return random.ints(random.nextInt(7), 0, parts.length).mapToObj(n -> parts[n]).collect(Collectors.joining());
    }
}
