package dev.lockstep.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.lockstep.step.ForeignMappings;
import dev.lockstep.step.JsonTree;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanSerializerBuilder;
import tools.jackson.databind.ser.Serializers;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.StdScalarSerializer;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

/** Teaches Jackson 3 each {@link JsonTree} but its own, and shows its beans to {@link ForeignMappings}. */
@NullMarked
final class Jackson3ForeignModule extends SimpleModule {
    private static final long serialVersionUID = 1;

    private Jackson3ForeignModule() {
        super(Jackson3ForeignModule.class.getName());
    }

    /** Returns a copy, and leaves the application's mapper as it is. The last module wins, so this one goes first. */
    static JsonMapper addTo(JsonMapper mapper) {
        List<JacksonModule> modules = new ArrayList<>(List.of(new Jackson3ForeignModule()));
        return mapper.rebuild().withModules(modules::add).removeAllModules().addModules(modules).build();
    }

    @Override
    public void setupModule(SetupContext context) {
        context.addSerializers(new Writers()).addDeserializers(new Readers())
            .addSerializerModifier(new CheckWritten()).addDeserializerModifier(new CheckRead());
    }

    private static Optional<JsonTree> treeOf(JavaType type) {
        return type.isTypeOrSubTypeOf(JsonNode.class) ? Optional.empty() : JsonTree.of(type.getRawClass());
    }

    private static void check(MapperConfig<?> config, BeanDescription bean) {
        Set<String> ignored = config.getAnnotationIntrospector().findPropertyIgnoralByName(config, bean.getClassInfo()).getIgnored();
        Map<String, String> properties = new HashMap<>();
        for (BeanPropertyDefinition property : bean.findProperties()) {
            if (!ignored.contains(property.getName())) {
                properties.putIfAbsent(property.getInternalName(), property.getName());
                Optional.ofNullable(property.getMutator()).filter(_ -> config instanceof DeserializationConfig)
                    .map(mutator -> config.getAnnotationIntrospector().findPropertyAliases(config, mutator)).orElse(List.of())
                    .forEach(alias -> properties.putIfAbsent(alias.getSimpleName(), alias.getSimpleName()));
            }
        }
        ForeignMappings.check(bean.getBeanClass(), properties);
    }

    private static final class CheckWritten extends ValueSerializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public BeanSerializerBuilder updateBuilder(SerializationConfig config, BeanDescription.Supplier bean,
                                                   BeanSerializerBuilder builder) {
            check(config, bean.get());
            return builder;
        }
    }

    private static final class CheckRead extends ValueDeserializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier bean,
                                                     BeanDeserializerBuilder builder) {
            check(config, bean.get());
            return builder;
        }
    }

    /** Jackson writes the objects and arrays of JSON-P as maps and lists, and asks here for their values. */
    private static final class Writers extends Serializers.Base {
        @Override
        public @Nullable ValueSerializer<?> findSerializer(SerializationConfig config, JavaType type, BeanDescription.Supplier bean,
                JsonFormat.Value format) {
            return treeOf(type).map(TreeWriter::new).orElse(null);
        }
    }

    private static final class Readers extends Deserializers.Base {
        @Override
        public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
            return treeOf(config.constructType(type)).isPresent();
        }

        @Override
        public @Nullable ValueDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config,
                BeanDescription.Supplier bean) {
            return treeOf(type).map(TreeReader::new).orElse(null);
        }

        @Override
        public @Nullable ValueDeserializer<?> findMapDeserializer(MapType type, DeserializationConfig config, BeanDescription.Supplier bean,
                KeyDeserializer keys, TypeDeserializer types, ValueDeserializer<?> values) {
            return findBeanDeserializer(type, config, bean);
        }

        @Override
        public @Nullable ValueDeserializer<?> findCollectionDeserializer(CollectionType type, DeserializationConfig config,
                BeanDescription.Supplier bean, TypeDeserializer types, ValueDeserializer<?> values) {
            return findBeanDeserializer(type, config, bean);
        }
    }

    private static final class TreeWriter extends StdScalarSerializer<Object> {
        private final JsonTree tree;

        TreeWriter(JsonTree tree) {
            super(Object.class);
            this.tree = tree;
        }

        @Override
        public void serialize(Object value, JsonGenerator output, SerializationContext context) {
            output.writeRawValue(tree.write(value));
        }
    }

    private static final class TreeReader extends StdScalarDeserializer<Object> {
        private final JsonTree tree;

        TreeReader(JsonTree tree) {
            super(tree.type());
            this.tree = tree;
        }

        @Override
        public Object deserialize(JsonParser input, DeserializationContext context) {
            StringWriter text = new StringWriter();
            try (JsonGenerator output = JsonMapper.shared().createGenerator(text)) {
                // Jackson has entered the object if it has looked for a type id there
                if (input.hasToken(JsonToken.PROPERTY_NAME) || input.hasToken(JsonToken.END_OBJECT)) {
                    output.writeStartObject();
                }
                do {
                    if (input.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
                        // even Jackson's exact copy rounds a number that was buffered
                        output.writeNumber(input.getString());
                    } else {
                        output.copyCurrentEvent(input);
                    }
                } while (!output.streamWriteContext().inRoot() && input.nextToken() != null);
            }
            return tree.read(text.toString())
                .orElseThrow(() -> MismatchedInputException.from(input, tree.type(), "the value does not fit"));
        }

        @Override
        public @Nullable Object getNullValue(DeserializationContext context) {
            JsonParser input = context.getParser();
            return input != null && input.hasToken(JsonToken.VALUE_NULL) && input.streamReadContext().inRoot()
                ? tree.readNull().orElse(null) : null;
        }
    }
}
