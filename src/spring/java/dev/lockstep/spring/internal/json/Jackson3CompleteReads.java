package dev.lockstep.spring.internal.json;

import dev.lockstep.internal.UnreadFields;
import dev.lockstep.step.ForeignMappings;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.module.SimpleModule;

/** What {@link ForeignMappings#completeReads} is for Jackson 2. */
@NullMarked
final class Jackson3CompleteReads extends SimpleModule {
    private static final long serialVersionUID = 1;

    private final transient UnreadFields unread = new UnreadFields();

    /** Its message quotes no value. */
    private static final class LostFieldException extends DatabindException {
        private static final long serialVersionUID = 1;

        LostFieldException(JsonParser parser, String message) {
            super(parser, message);
        }
    }

    Jackson3CompleteReads() {
        super(Jackson3CompleteReads.class.getName());
    }

    @Override
    public void setupModule(SetupContext context) {
        context.insertAnnotationIntrospector(new JsonbNames()).addDeserializerModifier(new Watching()).addHandler(new Refusing());
    }

    private static final class JsonbNames extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public @Nullable List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated annotated) {
            List<String> names = !(annotated instanceof AnnotatedMember member) ? List.of()
                : ForeignMappings.aliasesOf(member.getMember(), member instanceof AnnotatedParameter parameter ? parameter.getIndex() : 0);
            return names.isEmpty() ? null : names.stream().map(PropertyName::construct).toList();
        }
    }

    private final class Watching extends ValueDeserializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier bean,
                                                     BeanDeserializerBuilder builder) {
            boolean areRenamed = config.getPropertyNamingStrategy() != null
                || config.getAnnotationIntrospector().findNamingStrategy(config, bean.getClassInfo()) != null;
            if (!config.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    && unread.add(bean.getBeanClass(), Jackson3Converter.hiddenFields(config, bean.get()), areRenamed)) {
                builder.setIgnoreUnknownProperties(false);
            }
            return builder;
        }
    }

    private final class Refusing extends DeserializationProblemHandler {
        @Override
        public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser, ValueDeserializer<?> reader, Object bean,
                                             String name) {
            Optional<String> loss = unread.loss(bean, name);
            if (loss.isPresent() && !parser.hasToken(JsonToken.VALUE_NULL)) {
                throw new LostFieldException(parser, loss.get());
            }
            return false;
        }
    }
}
