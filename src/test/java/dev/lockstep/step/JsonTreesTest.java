package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.NullifyingDeserializer;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The JSON trees of other libraries are written and read as the JSON that they are. */
class JsonTreesTest {
    private static final String TEXT =
        "{\"all\":[12.5,0.12345678901234567890123,123456789012345678901234567890,\"a\\\"b\",true,null,{},[]]}";

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Envelope.class, name = "envelope"))
    interface Event {
    }

    record Envelope(JsonObject body, JsonValue extra, int version) implements Event {
    }

    private static JsonValue jsonp(String text) {
        return jakarta.json.Json.createReader(new StringReader(text)).readValue();
    }

    static Stream<Arguments> trees() {
        return Stream.of(Arguments.of(JsonObject.class, jsonp(TEXT)),
            Arguments.of(javax.json.JsonObject.class, javax.json.Json.createReader(new StringReader(TEXT)).readObject()),
            Arguments.of(JsonElement.class, JsonParser.parseString(TEXT)), Arguments.of(JSONObject.class, new JSONObject(TEXT)),
            Arguments.of(JsonNode.class, new JsonMapper().reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).readTree(TEXT)),
            Arguments.of(Json.class, new Json(TEXT)));
    }

    @ParameterizedTest
    @MethodSource("trees")
    void keepsATree(Class<?> type, Object tree) {
        assertEquals(TEXT, Push.to("q", tree).payload().text());
        assertEquals(TEXT, new String(Timer.schedule("q", "key", Duration.ZERO, "id", tree).payload(), StandardCharsets.UTF_8));
        for (ObjectMapper mapper : List.of(Mappers.current(), new ObjectMapper())) {
            assertEquals("{\"in\":[" + TEXT + "," + TEXT + "]}", Json.of(Map.of("in", List.of(tree, tree)), mapper).text());
            assertEquals(TEXT, type.cast(new Json(TEXT).as(type, mapper)).toString());
        }
    }

    @Test
    void keepsEachKindOfValue() {
        Map.of("12.50", JsonNumber.class, "\"a\"", JsonString.class, "[1]", JsonArray.class, "true", JsonValue.class, "null",
            JsonValue.class).forEach((text, type) -> {
                assertEquals(text, Json.of(jsonp(text)).text());
                assertEquals(jsonp(text), new Json(text).as(type));
                assertEquals(text, Json.of(new Json(text).as(JsonElement.class)).text());
            });
        assertEquals("[[1],null]", Json.of(List.of(new Json("[1]").as(JSONArray.class), JSONObject.NULL)).text());
    }

    @Test
    void readsATreeInAField() {
        assertEquals(new Envelope(jsonp(TEXT).asJsonObject(), null, 2),
            new Json("{\"body\":" + TEXT + ",\"extra\":null,\"type\":\"envelope\",\"version\":2}").as(Event.class));
        assertEquals(new Envelope(null, null, 0), new Json("{\"type\":\"envelope\",\"body\":null}").as(Event.class));
    }

    @Test
    void readsATreeOfOrgJsonThatWasSentAsAString() {
        assertEquals(TEXT, Json.of(TEXT).as(JSONObject.class).toString());
    }

    @ParameterizedTest
    @ValueSource(classes = {JsonObject.class, com.google.gson.JsonObject.class, JSONObject.class})
    void rejectsAnotherKindOfValueWithoutQuotingIt(Class<?> type) {
        String error = assertThrows(IllegalArgumentException.class, () -> new Json("[\"secret\"]").as(type)).getMessage();
        assertTrue(error.endsWith("no " + type.getName()) && !error.contains("secret"), error);
    }

    @Test
    void rejectsATreeThatIsNoJson() {
        assertThrows(IllegalArgumentException.class, () -> Json.of(List.of(new com.google.gson.JsonPrimitive(Double.NaN))));
        assertThrows(IllegalArgumentException.class, () -> Json.of(List.of(new JsonMapper().missingNode())));
    }

    @Test
    @SuppressWarnings("unchecked")
    void leavesATreeToTheApplicationsOwnModule() {
        SimpleModule own = new SimpleModule().addSerializer(JSONArray.class, ToStringSerializer.instance)
            .addDeserializer(JSONArray.class, (JsonDeserializer<JSONArray>) (JsonDeserializer<?>) NullifyingDeserializer.instance);
        for (ObjectMapper mapper : List.of(Mappers.current().copy(), new ObjectMapper())) {
            mapper.registerModule(own);
            assertEquals("\"[1]\"", Json.of(new JSONArray("[1]"), mapper).text());
            assertNull(new Json("[1]").as(JSONArray.class, mapper));
        }
    }

    record Line(int unitPrice) {
    }

    @Test
    void followsALaterChangeOfTheApplicationsMapperAndMakesNone() {
        ObjectMapper own = new ObjectMapper();
        assertEquals("1", Json.of(1, own).text());
        own.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        assertEquals("{\"unit_price\":1}", Json.of(new Line(1), own).text());
        assertEquals(Set.of(), own.getRegisteredModuleIds());
    }

    @SuppressWarnings("serial")
    static class Renewing extends ObjectMapper {
        Renewing() {
            registerModule(new SimpleModule("always").addSerializer(Boolean.class, ToStringSerializer.instance));
        }

        @Override
        public ObjectMapper copy() {
            return new Renewing();
        }
    }

    @Test
    @SuppressWarnings({"serial", "deprecation"})
    void keepsTheModulesThatTheCopyOfAMapperLacks() {
        ObjectMapper withoutIds = new ObjectMapper() {
            @Override
            public ObjectMapper copy() {
                return new ObjectMapper();
            }
        }.disable(MapperFeature.IGNORE_DUPLICATE_MODULE_REGISTRATIONS);
        for (ObjectMapper mapper : List.of(new Renewing(), new WithUnnamedModule(), withoutIds)) {
            mapper.registerModule(new SimpleModule().addSerializer(int.class, ToStringSerializer.instance));
            assertEquals("{\"unitPrice\":\"7\"}", Json.of(new Line(7), mapper).text());
        }
    }

    @Test
    void usesANewInstanceThatHasTheSameModules() {
        assertEquals("[[1],\"true\"]", Json.of(List.of(new JSONArray("[1]"), true), new Renewing()).text());
    }

    @SuppressWarnings("serial")
    static class WithUnnamedModule extends ObjectMapper {
        WithUnnamedModule() {
            registerModule(new SimpleModule().addSerializer(Boolean.class, ToStringSerializer.instance));
        }

        @Override
        public ObjectMapper copy() {
            return new WithUnnamedModule();
        }
    }

    @Test
    @SuppressWarnings("serial")
    void writesTreesIfTheModulesHaveNoNamesOrTheCopyIsTheMapperItself() {
        ObjectMapper itself = new WithUnnamedModule() {
            @Override
            public ObjectMapper copy() {
                return this;
            }
        };
        for (ObjectMapper mapper : List.of(new WithUnnamedModule(), itself)) {
            assertEquals("[[1],\"true\"]", Json.of(List.of(new JSONArray("[1]"), true), mapper).text());
        }
    }

    record Paid(String note, BigDecimal sum) implements Event {
    }

    static Stream<Consumer<ObjectMapper>> changesInPlace() {
        return Stream.of(mapper -> mapper.registerSubtypes(new NamedType(Paid.class, "paid")),
            mapper -> mapper.setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL),
            mapper -> mapper.configOverride(BigDecimal.class).setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING)),
            mapper -> mapper.enable(JsonGenerator.Feature.WRITE_BIGDECIMAL_AS_PLAIN),
            mapper -> mapper.getSerializerProvider().setNullValueSerializer(new JsonSerializer<>() {
                @Override
                public void serialize(Object none, JsonGenerator output, SerializerProvider context) throws IOException {
                    output.writeString("");
                }
            }));
    }

    @ParameterizedTest
    @MethodSource("changesInPlace")
    void followsAChangeThatJacksonMakesInPlace(Consumer<ObjectMapper> change) throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        Json.of(new Line(1), mapper);
        change.accept(mapper);

        Paid paid = new Paid(null, new BigDecimal("1E+3"));
        assertEquals(mapper.writeValueAsString(paid), Json.of(paid, mapper).text());
        mapper.registerSubtypes(new NamedType(Paid.class, "paid"));
        assertEquals(new Paid(null, null), new Json("{\"type\":\"paid\"}").as(Event.class, mapper));
    }

    @Test
    void needsNoneOfTheseLibraries() throws Exception {
        URL[] path = Stream.of(Json.class, ObjectMapper.class, JsonFactory.class, JsonProperty.class)
            .map(type -> type.getProtectionDomain().getCodeSource().getLocation()).toArray(URL[]::new);
        try (URLClassLoader plain = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            Class<?> json = plain.loadClass(Json.class.getName());
            Object written = json.getMethod("of", Object.class).invoke(null, new Line(1));
            assertEquals(new Line(1), json.getMethod("as", Class.class).invoke(written, Line.class));
        }
    }
}
