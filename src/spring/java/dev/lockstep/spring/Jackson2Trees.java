package dev.lockstep.spring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Json;
import java.io.StringWriter;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Teaches Jackson 3 the trees of Jackson 2, which {@link Json#tree} returns. It would write them as beans, without their content. */
@NullMarked
final class Jackson2Trees {
    private Jackson2Trees() {
    }

    /** Returns a copy, and leaves the application's mapper as it is. */
    static JsonMapper addTo(JsonMapper mapper) {
        return mapper.rebuild().addModule(new SimpleModule(Jackson2Trees.class.getName()).addSerializer(JsonNode.class, new Serializer())
            .addDeserializer(JsonNode.class, new Deserializer())).build();
    }

    private static final class Serializer extends ValueSerializer<JsonNode> {
        @Override
        public void serialize(JsonNode tree, JsonGenerator output, SerializationContext context) {
            output.writeRawValue(tree.toString());
        }
    }

    private static final class Deserializer extends ValueDeserializer<JsonNode> {
        @Override
        public JsonNode deserialize(JsonParser input, DeserializationContext context) {
            StringWriter text = new StringWriter();
            try (JsonGenerator output = JsonMapper.shared().createGenerator(text)) {
                do {
                    output.copyCurrentEventExact(input);
                } while (!output.streamWriteContext().inRoot() && input.nextToken() != null);
            }
            return Json.checked(text.toString()).tree();
        }
    }
}
