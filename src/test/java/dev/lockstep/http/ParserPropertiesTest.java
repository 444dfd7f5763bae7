package dev.lockstep.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.json.WireTime;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

/** Any input gives a value or a refusal with a code. */
class ParserPropertiesTest {
    private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|[\\w.*]+");
    private static final List<String> ODD = List.of("null", "true", "[]", "{}", "[null]", "[[]]", "{\"\":{}}", "\"\"", "\"\\u0000\"",
        "\"\\ud800\"", "\"😀\"", "\"" + "x".repeat(3000) + "\"", "0", "-1", "0.5", "99", "2147483648", "9223372036854775808", "1e999999999",
        "1e-999999999", "0e999999999", "0e-999999999", "100e2147483647", "1e-2147483648", "9".repeat(1001), "L", "?", "");

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Property
    void acceptsTheValidInput(@ForAll ParserTarget parser) {
        assertTrue(parser.check(bytes(parser.valid)));
    }

    @Property
    void survivesEachOddValueInEachPlace(@ForAll ParserTarget parser) {
        TOKEN.matcher(parser.valid).results().forEach(token -> ODD.forEach(odd -> {
            String input = replaced(parser.valid, token, odd);
            assertDoesNotThrow(() -> parser.check(bytes(input)), input);
        }));
    }

    @Property(seed = "1", tries = 5000)
    void survivesMixedUpInput(@ForAll ParserTarget parser, @ForAll Random random) {
        List<MatchResult> tokens = TOKEN.matcher(parser.valid).results().toList();
        String text = parser.valid;
        for (int i = tokens.size() - 1; i >= 0; i--) {
            if (random.nextInt(tokens.size()) < 2) {
                text = replaced(text, tokens.get(i), tokens.get(random.nextInt(tokens.size())).group());
            }
        }
        byte[] input = bytes(text);
        if (random.nextInt(3) == 0) {
            input[random.nextInt(input.length)] = (byte) random.nextInt();
        }
        int length = random.nextInt(8) == 0 ? random.nextInt(input.length) : input.length;
        assertDoesNotThrow(() -> parser.check(Arrays.copyOf(input, length)), () -> new String(input, 0, length, StandardCharsets.UTF_8));
    }

    @Property(seed = "1", tries = 300)
    void readsATimeInEachSpelling(@ForAll @LongRange(max = 99_999_999_999_999L) long millis,
                                  @ForAll @IntRange(min = -48, max = 56) int quarters) {
        Instant at = Instant.ofEpochMilli(millis);
        for (String offset : List.of("XXX", "xx", "x", " xx")) {
            String text = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS" + offset)
                .format(at.atOffset(ZoneOffset.ofTotalSeconds(quarters * 900)));
            assertEquals(at, WireTime.read("time", text));
            assertEquals(at, WireTime.read("time", text.replace('T', ' ').replace('+', ' ')));
        }
    }

    private static String replaced(String text, MatchResult token, String by) {
        return text.substring(0, token.start()) + by + text.substring(token.end());
    }
}
