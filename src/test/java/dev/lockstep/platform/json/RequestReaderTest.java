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
