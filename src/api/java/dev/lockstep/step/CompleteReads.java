package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.lockstep.internal.HiddenFields;
import dev.lockstep.internal.UnreadFields;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a mapper of Jackson 2 from skipping a property that is meant for a field. It reads one that has its name from JSON-B, and refuses
 * one for a field that it cannot set.
 */
@NullMarked
final class CompleteReads extends SimpleModule {
    private static final long serialVersionUID = 1;

    private final transient UnreadFields unread = new UnreadFields();

    /** Its message quotes no value. */
    private static final class LostFieldException extends JsonMappingException {
        private static final long serialVersionUID = 1;

        LostFieldException(JsonParser parser, String message) {
            super(parser, message);
        }
    }

    CompleteReads() {
        super(CompleteReads.class.getName());
    }

    @Override
    public void setupModule(SetupContext context) {
        context.insertAnnotationIntrospector(new JsonbNames());
        context.addBeanDeserializerModifier(new Watching());
        context.addDeserializationProblemHandler(new Refusing());
    }

    private static final class JsonbNames extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public @Nullable List<PropertyName> findPropertyAliases(Annotated annotated) {
            List<String> names = !(annotated instanceof AnnotatedMember member) ? List.of()
                : ForeignMappings.aliasesOf(member.getMember(), member instanceof AnnotatedParameter parameter ? parameter.getIndex() : 0);
            return names.isEmpty() ? null : names.stream().map(PropertyName::construct).toList();
        }
    }

    private final class Watching extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
            boolean areRenamed = config.getPropertyNamingStrategy() != null
                || config.getAnnotationIntrospector().findNamingStrategy(bean.getClassInfo()) != null;
            if (!config.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    && unread.add(bean.getBeanClass(), HiddenFields.of(config, bean), areRenamed)) {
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
            Optional<String> loss = unread.loss(bean, name);
            if (loss.isPresent() && !parser.hasToken(JsonToken.VALUE_NULL)) {
                throw new LostFieldException(parser, loss.get());
            }
            return false;
        }
    }
}
