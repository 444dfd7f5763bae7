package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.ArrayType;
import dev.lockstep.internal.HiddenFields;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Refuses to read JSON into a type that has a place for a value, but would not get the value as it is. */
@NullMarked
final class ReadLosses extends SimpleModule {
    private static final long serialVersionUID = 1;
    /** Jackson reads longer text in pieces, and then copies each long string three times. With an array as input, it makes one copy. */
    private static final int MOST_COPIED_BY_JACKSON = 1 << 15;
    /** Longer text is not copied into an array, to limit the use of memory. */
    private static final int MOST_COPIED = 1 << 22;

    private final transient Map<Class<?>, List<Field>> hidden = new ConcurrentHashMap<>();

    ReadLosses() {
        super(ReadLosses.class.getName());
    }

    @Override
    public void setupModule(SetupContext context) {
        context.addBeanDeserializerModifier(new Watching());
        context.addDeserializationProblemHandler(new Refusing());
    }

    /** A parser for the text. If the mapper has this module, it cuts off no fraction. */
    static JsonParser parser(ObjectMapper mapper, String text) throws IOException {
        boolean isLarge = text.length() > MOST_COPIED_BY_JACKSON && text.length() <= MOST_COPIED;
        JsonParser parser = isLarge ? mapper.createParser(text.toCharArray()) : mapper.createParser(text);
        return mapper.getRegisteredModuleIds().contains(ReadLosses.class.getName()) ? new WholeNumbers(parser) : parser;
    }

    private final class Watching extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
            List<Field> fields = HiddenFields.of(config, bean);
            if (!fields.isEmpty() && !config.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)) {
                hidden.put(bean.getBeanClass(), fields);
                // unknown properties are skipped all the same, but are shown to the problem handler first
                builder.setIgnoreUnknownProperties(false);
            }
            return builder;
        }

        @Override
        public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> reader) {
            return WholeNumbers.checking(bean.getBeanClass(), reader);
        }

        @Override
        public JsonDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type, BeanDescription bean,
                                                           JsonDeserializer<?> reader) {
            return WholeNumbers.checking(type.getRawClass(), reader);
        }
    }

    private final class Refusing extends DeserializationProblemHandler {
        @Override
        public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser, JsonDeserializer<?> reader, Object bean,
                                             String name) throws IOException {
            for (Field field : hidden.getOrDefault(bean instanceof Class<?> type ? type : bean.getClass(), List.of())) {
                if (field.getName().equals(name) && !parser.hasToken(JsonToken.VALUE_NULL)) {
                    throw new ReadFailure.Explained(parser, HiddenFields.loss(field));
                }
            }
            return false;
        }
    }
}
