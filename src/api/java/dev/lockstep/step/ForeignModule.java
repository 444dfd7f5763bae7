package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BasicDeserializerFactory;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BasicSerializerFactory;
import com.fasterxml.jackson.databind.ser.BeanSerializerBuilder;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.Serializers;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Teaches Jackson 2 each {@link JsonTree} but its own, and shows its beans to {@link ForeignMappings}. */
@NullMarked
final class ForeignModule extends SimpleModule {
    private static final long serialVersionUID = 1;

    ForeignModule() {
        super(ForeignModule.class.getName());
    }

    /** The last registration wins, so those of the application are repeated after ours. */
    @Override
    public void setupModule(SetupContext context) {
        ObjectMapper mapper = context.getOwner();
        Deque<Serializers> writers = new ArrayDeque<>();
        if (mapper.getSerializerFactory() instanceof BasicSerializerFactory factory) {
            factory.getFactoryConfig().serializers().forEach(writers::push);
        }
        writers.push(new Writers());
        writers.forEach(context::addSerializers);

        Deque<Deserializers> readers = new ArrayDeque<>();
        if (mapper.getDeserializationContext().getFactory() instanceof BasicDeserializerFactory factory) {
            factory.getFactoryConfig().deserializers().forEach(readers::push);
        }
        readers.push(new Readers());
        readers.forEach(context::addDeserializers);

        context.addBeanSerializerModifier(new CheckWritten());
        context.addBeanDeserializerModifier(new CheckRead());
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
                    .map(config.getAnnotationIntrospector()::findPropertyAliases).orElse(List.of())
                    .forEach(alias -> properties.putIfAbsent(alias.getSimpleName(), alias.getSimpleName()));
            }
        }
        ForeignMappings.check(bean.getBeanClass(), config instanceof SerializationConfig, properties);
    }

    private static final class CheckWritten extends BeanSerializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public BeanSerializerBuilder updateBuilder(SerializationConfig config, BeanDescription bean,
                                                   BeanSerializerBuilder builder) {
            check(config, bean);
            return builder;
        }
    }

    private static final class CheckRead extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription bean,
                                                     BeanDeserializerBuilder builder) {
            check(config, bean);
            return builder;
        }
    }

    /** Jackson writes the objects and arrays of JSON-P as maps and lists, and asks here for their values. */
    private static final class Writers extends Serializers.Base {
        @Override
        public @Nullable JsonSerializer<?> findSerializer(SerializationConfig config, JavaType type, BeanDescription bean) {
            return treeOf(type).map(TreeWriter::new).orElse(null);
        }
    }

    private static final class Readers extends Deserializers.Base {
        @Override
        public @Nullable JsonDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config,
                BeanDescription bean) {
            return treeOf(type).map(TreeReader::new).orElse(null);
        }

        @Override
        public @Nullable JsonDeserializer<?> findMapDeserializer(MapType type, DeserializationConfig config, BeanDescription bean,
                KeyDeserializer keys, TypeDeserializer types, JsonDeserializer<?> values) {
            return findBeanDeserializer(type, config, bean);
        }

        @Override
        public @Nullable JsonDeserializer<?> findCollectionDeserializer(CollectionType type, DeserializationConfig config,
                BeanDescription bean, TypeDeserializer types, JsonDeserializer<?> values) {
            return findBeanDeserializer(type, config, bean);
        }
    }

    private static final class TreeWriter extends StdScalarSerializer<Object> {
        private static final long serialVersionUID = 1;

        private final transient JsonTree tree;

        TreeWriter(JsonTree tree) {
            super(Object.class);
            this.tree = tree;
        }

        @Override
        public void serialize(Object value, JsonGenerator output, SerializerProvider context) throws IOException {
            output.writeRawValue(tree.write(value));
        }
    }

    private static final class TreeReader extends StdScalarDeserializer<Object> {
        private static final long serialVersionUID = 1;

        private final transient JsonTree tree;

        TreeReader(JsonTree tree) {
            super(tree.type());
            this.tree = tree;
        }

        @Override
        public Object deserialize(JsonParser input, DeserializationContext context) throws IOException {
            StringWriter text = new StringWriter();
            try (JsonGenerator output = Mappers.TREES.createGenerator(text)) {
                // Jackson has entered the object if it has looked for a type id there
                if (input.hasToken(JsonToken.FIELD_NAME) || input.hasToken(JsonToken.END_OBJECT)) {
                    output.writeStartObject();
                }
                do {
                    if (input.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
                        // even Jackson's exact copy rounds a number that was buffered
                        output.writeNumber(input.getText());
                    } else {
                        output.copyCurrentEvent(input);
                    }
                } while (!output.getOutputContext().inRoot() && input.nextToken() != null);
            }
            return tree.read(text.toString())
                .orElseThrow(() -> MismatchedInputException.from(input, tree.type(), "the value does not fit"));
        }

        @Override
        public @Nullable Object getNullValue(DeserializationContext context) {
            JsonParser input = context.getParser();
            return input != null && input.hasToken(JsonToken.VALUE_NULL) && input.getParsingContext().inRoot()
                ? tree.readNull().orElse(null) : null;
        }
    }
}
