package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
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
import dev.lockstep.internal.HiddenFields;
import java.io.IOException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Refuses to read JSON into a type that has a place for a value, but would not get the value as it is. */
@NullMarked
final class ReadLosses extends SimpleModule {
    private static final long serialVersionUID = 1;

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
        JsonParser parser = mapper.createParser(text);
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
    }

    private final class Refusing extends DeserializationProblemHandler {
        @Override
        public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser, JsonDeserializer<?> reader, Object bean,
                                             String name) throws IOException {
            for (Field field : hidden.getOrDefault(bean instanceof Class<?> type ? type : bean.getClass(), List.of())) {
                if (field.getName().equals(name) && !parser.hasToken(JsonToken.VALUE_NULL)) {
                    throw new ReadFailures.Explained(parser, HiddenFields.loss(field));
                }
            }
            return false;
        }
    }

    /** Jackson's own switch would also refuse 10.0, as which some languages write a whole number. */
    private static final class WholeNumbers extends JsonParserDelegate {
        WholeNumbers(JsonParser parser) {
            super(parser);
        }

        @Override
        public int getValueAsInt() throws IOException {
            return hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? exactly(BigDecimal::intValueExact) : super.getValueAsInt();
        }

        @Override
        public long getValueAsLong() throws IOException {
            return hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? exactly(BigDecimal::longValueExact) : super.getValueAsLong();
        }

        private <T> T exactly(Function<BigDecimal, T> conversion) throws IOException {
            try {
                return conversion.apply(getDecimalValue());
            } catch (ArithmeticException e) {
                throw new ReadFailures.Explained(this, "the number does not fit into a whole number of this type");
            }
        }
    }
}
