package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.testing.TypoLog;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A class that was written for another JSON library keeps its stored shape, and gets one warning. */
class ForeignMappingsTest {
    private final TypoLog log = new TypoLog();

    static class Person {
        @JsonbTransient
        private transient String hash = "h";

        public String getHash() {
            return hash;
        }
    }

    static class User extends Person {
    }

    record Renamed(@JsonbProperty("first_name") String name, @JsonbDateFormat("dd.MM.yyyy") LocalDate born) {
    }

    static class Mended {
        @JsonbTransient
        transient String hash = "h";
        @JsonbTransient
        @JsonIgnore
        public String salt = "s";
        @JsonbProperty("id")
        public int id = 1;
        @JsonbProperty("first_name")
        @JsonProperty("first_name")
        public String name = "Ada";
    }

    static class JsonObject {
        public Map<String, Integer> map = Map.of("a", 1);
    }

    static class MapperWithoutCopy extends ObjectMapper {
        private static final long serialVersionUID = 1;
    }

    @Test
    void warnsOnceOfAnAnnotationOfJsonB() {
        assertEquals("[{\"hash\":\"h\"}]", Json.of(List.of(new User())).text());
        Json.of(new User(), new ObjectMapper()).as(User.class);
        log.assertWarnings("$User: @JsonbTransient on hash.");
    }

    @Test
    void warnsAConsumerToo() {
        assertEquals(new Renamed(null, null), new Json("{\"first_name\":\"Ada\"}").as(Renamed.class));
        log.assertWarnings("$Renamed: @JsonbDateFormat on born, @JsonbProperty on name.");
    }

    @Test
    void isSilentIfJacksonDoesTheSame() {
        assertEquals("{\"id\":1,\"first_name\":\"Ada\"}", Json.of(Json.of(new Mended()).as(Mended.class)).text());
        log.assertWarnings();
    }

    @Test
    void warnsOfTheTreeOfAnUnknownLibrary() {
        assertEquals("{\"map\":{\"a\":1}}", Json.of(new JsonObject()).text());
        log.assertWarnings("$JsonObject looks like a JSON tree");
    }

    @Test
    void usesAMapperThatCannotBeCopiedAsItIs() {
        assertEquals("[1]", Json.of(List.of(1), new MapperWithoutCopy()).text());
        log.assertWarnings("$MapperWithoutCopy cannot be copied");
    }
}
