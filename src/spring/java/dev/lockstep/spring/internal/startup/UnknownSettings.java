package dev.lockstep.spring.internal.startup;

import dev.lockstep.spring.LockstepProperties;
import dev.lockstep.spring.internal.SettingChecks;
import dev.lockstep.step.Typos;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Warns of mistyped environment variables and system properties, which Spring's binder does not check. The server and Kubernetes also
 * have variables that begin with {@code LOCKSTEP_}, so a name must resemble a property of the starter.
 */
@NullMarked
public final class UnknownSettings {
    private static final List<String> SOURCES =
        List.of(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
    private static final List<String> KNOWN = properties("lockstep", LockstepProperties.class).toList();
    private static final int LETTERS_FOR_A_SLIP = 10;

    private UnknownSettings() {
    }

    public static void check(Environment environment) {
        if (environment instanceof ConfigurableEnvironment all) {
            all.getPropertySources().stream().filter(source -> SOURCES.contains(source.getName()))
                .forEach(source -> SettingChecks.names(source).filter(name -> plain(name).startsWith("lockstep"))
                    .forEach(name -> check(name, source, all)));
        }
    }

    private static void check(String name, PropertySource<?> source, ConfigurableEnvironment environment) {
        String typed = plain(name);
        Optional<String> meant = KNOWN.stream().min(Comparator.comparingInt(known -> Typos.slips(typed, plain(known))))
            .filter(known -> Typos.slips(typed, plain(known)) <= plain(known).length() / LETTERS_FOR_A_SLIP);
        boolean isForTheStarter = meant.isPresent() || typed.startsWith("locksteplistener");
        if (isForTheStarter && !isBound(name, source) && !isInAPlaceholder(name, environment)) {
            Typos.reportUnknown(name, source instanceof SystemEnvironmentPropertySource ? meant.map(UnknownSettings::asVariable) : meant);
        }
    }

    /** Asks Spring, which accepts several spellings. */
    private static boolean isBound(String name, PropertySource<?> source) {
        Map<String, Object> withoutIndex = Map.of(name.replaceFirst("(?i)(?<=url|classes)[_.\\[][0-9]+[_\\]]?$", ""), "");
        ConfigurationPropertySource alone = ConfigurationPropertySource.from(source instanceof SystemEnvironmentPropertySource
            ? new SystemEnvironmentPropertySource(source.getName(), withoutIndex) : new MapPropertySource(source.getName(), withoutIndex));
        return KNOWN.stream().anyMatch(known -> alone.getConfigurationProperty(ConfigurationPropertyName.of(known)) != null);
    }

    private static boolean isInAPlaceholder(String name, ConfigurableEnvironment environment) {
        return environment.getPropertySources().stream().anyMatch(source -> source instanceof MapPropertySource listed
            && listed.getSource().values().stream().map(String::valueOf)
                .anyMatch(value -> value.contains("${" + name + "}") || value.contains("${" + name + ":")));
    }

    private static Stream<String> properties(String name, Class<?> type) {
        return !type.isRecord() ? Stream.of(name) : Stream.of(type.getRecordComponents())
            .flatMap(part -> properties(name + "." + DataObjectPropertyName.toDashedForm(part.getName()), part.getType()));
    }

    private static String asVariable(String property) {
        return property.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT);
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }
}
