package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.ArrayType;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Refuses to read a number into a type that would not get it as it is. */
@NullMarked
final class ReadLosses extends SimpleModule {
    private static final long serialVersionUID = 1;
    /** Jackson reads longer text in pieces, and then copies each long string three times. With an array as input, it makes one copy. */
    private static final int MOST_COPIED_BY_JACKSON = 1 << 15;
    /** Longer text is not copied into an array, to limit the use of memory. */
    private static final int MOST_COPIED = 1 << 22;

    ReadLosses() {
        super(ReadLosses.class.getName());
    }

    @Override
    public void setupModule(SetupContext context) {
        context.addBeanDeserializerModifier(new Watching());
    }

    /** A parser for the text. If the mapper has this module, it cuts off no fraction. */
    static JsonParser parser(ObjectMapper mapper, String text) throws IOException {
        boolean isLarge = text.length() > MOST_COPIED_BY_JACKSON && text.length() <= MOST_COPIED;
        JsonParser parser = isLarge ? mapper.createParser(text.toCharArray()) : mapper.createParser(text);
        return mapper.getRegisteredModuleIds().contains(ReadLosses.class.getName()) ? new WholeNumbers(parser) : parser;
    }

    private static final class Watching extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1;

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
}
