package dev.lockstep.spring.internal.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.lockstep.internal.Decimals;
import dev.lockstep.spring.PayloadConverter;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Corrects the defaults with which Spring Boot's mapper loses data silently. What the application has chosen itself stays as it is. */
@NullMarked
final class LossChecks {
    private LossChecks() {
    }

    static PayloadConverter addTo(PayloadConverter converter, ConfigurableListableBeanFactory beans) {
        if (!(converter instanceof AdjustableConverter original)) {
            return converter;
        }
        String origin = factoryMethod(original.mapperType(), beans).map(method -> method.getDeclaringClass().getName()).orElse("");
        if (!origin.startsWith("org.springframework.boot.")) {
            return converter;
        }
        // Spring Boot 4 gives Jackson 2 properties of its own
        Set<String> properties = Binder.get(beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class))
            .bind(origin.contains(".jackson2.") ? "spring.jackson2" : "spring.jackson", Bindable.mapOf(String.class, String.class))
            .orElseGet(Map::of).keySet();
        AdjustableConverter checked = original.keepingFields();
        if (!sets(properties, "adjust-dates-to-context-time-zone")) {
            checked = checked.keepingOffsets();
        }
        return sets(properties, "accept-float-as-int") ? checked : new WholeNumbers(checked.refusingDecimals(), checked);
    }

    private static Optional<Method> factoryMethod(Class<?> type, ConfigurableListableBeanFactory beans) {
        try {
            return beans.getMergedBeanDefinition(beans.resolveNamedBean(type).getBeanName()) instanceof RootBeanDefinition definition
                ? Optional.ofNullable(definition.getResolvedFactoryMethod()) : Optional.empty();
        } catch (NoSuchBeanDefinitionException registeredAsInstance) {
            return Optional.empty();
        }
    }

    /** In any spelling that Spring Boot accepts. */
    private static boolean sets(Set<String> properties, String feature) {
        return properties.stream().anyMatch(name -> letters(name).endsWith(letters(feature)));
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }

    /** Refuses 10.5 for a whole number. Jackson's own switch also refuses 10.0, as which some languages write a whole number. */
    private record WholeNumbers(PayloadConverter strict, PayloadConverter lenient) implements PayloadConverter {
        private static final JsonFactory JSON = new JsonFactory();
        /** Jackson reads no longer number, and an exponent must not make a huge one. */
        private static final int MAX_DIGITS = 1000;

        @Override
        public String write(Object value) throws Exception {
            return strict.write(value);
        }

        @Override
        public @Nullable Object read(String json, Type type) throws Exception {
            try {
                return strict.read(json, type);
            } catch (Exception refused) {
                strict.read(withoutZeroFractions(json).orElseThrow(() -> refused), type);
                // from the original text, so that a price of 2.00 keeps its scale
                return lenient.read(json, type);
            }
        }

        /** Empty if the text has no number such as 10.0. */
        private static Optional<String> withoutZeroFractions(String json) throws IOException {
            StringWriter text = new StringWriter();
            boolean hasChanged = false;
            try (JsonParser input = JSON.createParser(json); JsonGenerator output = JSON.createGenerator(text)) {
                while (input.nextToken() != null) {
                    if (input.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && Decimals.isWhole(input.getDecimalValue(), MAX_DIGITS)) {
                        output.writeNumber(input.getDecimalValue().toBigIntegerExact());
                        hasChanged = true;
                    } else {
                        output.copyCurrentEventExact(input);
                    }
                }
            }
            return hasChanged ? Optional.of(text.toString()) : Optional.empty();
        }
    }
}
