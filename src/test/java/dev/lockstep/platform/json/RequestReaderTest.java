package dev.lockstep.platform.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import jakarta.validation.Validator;
import jakarta.validation.metadata.BeanDescriptor;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads bodies without constraints: the HTTP cases test those, with the server's validator. */
class RequestReaderTest {
    private static final BeanDescriptor NO_CONSTRAINTS = stub(BeanDescriptor.class, null);
    private static final Validator VALIDATOR = (Validator) Proxy.newProxyInstance(Validator.class.getClassLoader(),
        new Class<?>[] {Validator.class}, (proxy, method, values) -> method.getName().equals("validate") ? Set.of() : NO_CONSTRAINTS);

    record Sample(Boolean on, String name, List<String> names) {
    }

    record Numbers(int small, Integer boxed, long large, List<Long> several) {
    }

    private static Numbers readNumbers(String body) {
        return new RequestReader(VALIDATOR).read(body.getBytes(StandardCharsets.UTF_8), Numbers.class);
    }

    @Test
    void readsIntegersHoweverTheyAreWritten() {
        assertEquals(new Numbers(60, 2147483647, 1000, List.of(9007199254740993L)),
            readNumbers("{\"small\": 60.0, \"boxed\": 2147483647, \"large\": 1e3, \"several\": [9007199254740993.0]}"));
        assertEquals(new Numbers(0, null, 0, null), readNumbers("{\"small\": null, \"boxed\": null}"));
    }

    @ParameterizedTest
    @CsvSource({"small, 0.5", "small, 2147483648", "small, \"1\"", "boxed, 60.5", "large, -0.5", "large, 1e-999999999",
        "large, 1e999999999", "large, 9223372036854775808", "several, [1.5]"})
    void cutsNothingOffANumber(String field, String value) {
        assertEquals(field + " must be an integer",
            assertThrows(Refusal.class, () -> readNumbers("{\"" + field + "\": " + value + "}")).getMessage());
    }

    private static <T> T stub(Class<T> type, Object result) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> result));
    }

    private static Sample read(String body) {
        return new RequestReader(VALIDATOR).read(body.getBytes(StandardCharsets.UTF_8), Sample.class);
    }

    @Test
    void readsKnownFieldsAndIgnoresOthers() {
        assertEquals(new Sample(true, "é", List.of("a")),
            read("{\"on\": true, \"name\": \"\\u00e9\", \"names\": [\"a\"], \"more\": {\"x\": 1}}"));
        assertEquals(new Sample(false, null, null), read("{\"on\": false, \"name\": null}"));
    }

    @Test
    void refusesUnknownFieldsIfAsked() {
        RequestReader reader = new RequestReader(VALIDATOR);

        assertEquals(new Sample(true, null, null), reader.readKnown("{\"on\": true}".getBytes(StandardCharsets.UTF_8), Sample.class));
        assertEquals("there is no field On", assertThrows(Refusal.class,
            () -> reader.readKnown("{\"On\": true}".getBytes(StandardCharsets.UTF_8), Sample.class)).getMessage());
    }

    /** Sixty megabytes of short texts would become gigabytes of strings. */
    @Test
    void refusesALongListBeforeItFillsTheHeap() {
        String names = "\"\",".repeat(JsonValue.MAX_ELEMENTS) + "\"\"";

        assertEquals(ErrorCode.TOO_LARGE, assertThrows(LimitRefusal.class, () -> read("{\"names\": [" + names + "]}")).code());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "{\"on\": \"true\"}|on must be a boolean",
        "{\"on\": 1}|on must be a boolean",
        "{\"on\": {}}|on must be a boolean",
        "{\"name\": 5}|name must be a string without a NUL",
        "{\"name\": true}|name must be a string without a NUL",
        "{\"name\": [\"a\"]}|name must be a string without a NUL",
        "{\"name\": \"a\\u0000\"}|name must be a string without a NUL",
        "{\"names\": [5]}|names must be a string without a NUL",
        "[]|the body must be a JSON object",
        "null|the body must be a JSON object",
        "``|the body is empty"})
    void refusesWrongTypes(String body, String message) {
        Refusal refusal = assertThrows(Refusal.class, () -> read(body));
        assertEquals(message, refusal.getMessage());
        assertEquals(ErrorCode.BAD_REQUEST, refusal.code());
    }
}
