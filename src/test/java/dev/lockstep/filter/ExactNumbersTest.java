package dev.lockstep.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.error.Refusal;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExactNumbersTest {
    private static MessageFilter.Subject message(String payload) {
        return new MessageFilter.Subject("q", "p", "t", Map.of(), payload);
    }

    private static boolean cancels(String filter, String payload) {
        return WhereParser.ofCancellation(filter).matches(message(payload));
    }

    private static void assertOrder(String value, String operand, int order) {
        Map.of("=", order == 0, "!=", order != 0, "<", order < 0, "<=", order <= 0, ">", order > 0, ">=", order >= 0)
            .forEach((operator, holds) -> List.of("data %s %s", "[[\"data\",\"%s\",%s]]").forEach(form ->
                assertEquals(holds, cancels(form.formatted(operator, operand), value), () -> value + operator + operand)));
        assertEquals(order == 0, cancels("data in ('x', " + operand + ")", value));
        assertEquals(order == 0, cancels("[[\"data\",\"=\",{\"a\":[" + operand + "]}]]", "{\"a\":[" + value + "]}"));
    }

    @ParameterizedTest
    @CsvSource({"1541815603606036482, 1541815603606036481, 1", "1541815603606036481, 1.541815603606036481E+18, 0", "1.0, 1, 0",
        "-1541815603606036482, -1541815603606036481, -1", "0.1, 0.10000000000000000001, -1", "-0.0, 0e99999999999, 0", "100, 1e2, 0",
        "0.99999999999999999999, 1, -1", "1e9999999999, 1e308, 1", "1e-9999999999, 0, 1", "-1e-9999999999, 1e-9999999999, -1",
        "10e-10000000000, 1e-9999999999, 0", "1e-99999999999999999999, 1e-99999999999999999998, -1", "0.05, 5e-0002, 0"})
    void aCancellationComparesExactly(String value, String operand, int order) {
        assertOrder(value, operand, order);
    }

    @Test
    void readsNumbersWithMillionsOfDigits() {
        assertOrder("1e-" + "9".repeat(2_000_000), "1e-9999999999", -1);
        assertOrder("1." + "0".repeat(2_000_000) + "1", "1", 1);
    }

    @Test
    void agreesWithBigDecimal() {
        Random random = new Random(154);
        for (int i = 0; i < 1000; i++) {
            BigDecimal one = BigDecimal.valueOf(random.nextLong(), random.nextInt(60) - 30);
            BigDecimal other = one.add(one.ulp().multiply(BigDecimal.valueOf(random.nextInt(3) - 1, random.nextInt(4))));
            assertOrder(one.toString(), other.toPlainString(), one.compareTo(other));
        }
    }

    @Test
    void aValueOfAnotherTypeEqualsNoNumber() {
        List.of("\"1\"", "[1]", "{}", "null", "true").forEach(value -> assertFalse(cancels("data = 1", value), value));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data = 1541815603606036481", "data in (1, 1541815603606036481)", "[[\"data\",\"<=\",1541815603606036481]]"})
    void aStoredFilterComparesDoublesAndANewOneIsRefused(String filter) {
        assertTrue(WhereParser.parse(filter).matches(message("1541815603606036482")));
        assertThrows(Refusal.class, () -> WhereParser.parse(filter).requireSound());
        assertThrows(Refusal.class, () -> WhereParser.declaredOrNull(filter));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1", "1.0", "-0", "2.50e3", "9007199254740992", "1541815603606036480", "1e300", "'1541815603606036481'"})
    void aGroupTakesANumberThatItShowsAsWritten(String number) {
        assertEquals(Optional.empty(), WhereParser.parse("data = " + number).fault());
    }

    /** The stored numbers are those of Java 17 or 21. */
    @ParameterizedTest
    @CsvSource({"1541815603606036481, 1541815603606036480", "1541815603606036481, 1541815603606036500", "2e23, 199999999999999980000000"})
    void aStoredFilterStaysTheSameOnAnotherJava(String written, String spelt) {
        String stored = "[[\"data\",\"=\"," + spelt + "]]";

        assertTrue(WhereParser.isSame(stored, WhereParser.parse("data = " + written).stored()));
        assertFalse(WhereParser.isSame(stored, WhereParser.parse("data = 1541815603606037000").stored()));
    }
}
