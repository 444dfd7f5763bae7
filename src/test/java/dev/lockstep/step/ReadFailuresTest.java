package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

/** What handlers and the client say about a payload whose class has changed. */
class ReadFailuresTest {
    enum Shipping { POST }

    record Order(@JsonProperty(required = true) long id, boolean urgent, Shipping shipping) {
    }

    private static void assertEnds(String end, String json, ObjectMapper mapper) {
        String error = assertThrows(IllegalArgumentException.class, () -> new Json(json).as(Order.class, mapper)).getMessage();
        assertTrue(error.endsWith(end) && !error.contains("secret"), error);
    }

    @Test
    void namesTheRemedy() {
        assertEnds("at shipping. The enum has no such constant. Deploy a consumer that has it, and replay the message",
            "{\"id\":7,\"shipping\":\"secret\"}", Mappers.current());
        assertEnds("at id. The field is missing. Make it optional", "{}", Mappers.current());
        assertEnds("at urgent. The field is missing or null. Use a wrapper type, or disable FAIL_ON_NULL_FOR_PRIMITIVES", "{\"id\":7}",
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES));
        assertEnds("at note. Add the field, or disable FAIL_ON_UNKNOWN_PROPERTIES", "{\"id\":7,\"note\":\"secret\"}", new ObjectMapper());
    }

    @Test
    void namesNoneForAWrongValue() {
        assertEnds("no long, at id", "{\"id\":\"secret\"}", Mappers.current());
    }

    @Test
    void readsAMissingPrimitiveAsItsDefault() {
        assertEquals(new Order(7, false, null), new Json("{\"id\":7}").as(Order.class));
    }

    @Test
    void explainsOtherChanges() {
        ChangedPayloads.assertExplained();
    }
}
