package dev.lockstep.released;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.lockstep.spring.LockstepProperties;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** The properties, beans and auto-configurations of the starter that applications name. A misspelt property stops their start. */
final class StarterNames {
    private static final Path META_INF = Path.of("src/spring/resources/META-INF");

    private StarterNames() {
    }

    static List<String> offer() throws IOException {
        String prefix = LockstepProperties.class.getAnnotation(ConfigurationProperties.class).value();
        List<String> lines = new ArrayList<>(properties(prefix, LockstepProperties.class).toList());
        new ObjectMapper().readTree(META_INF.resolve("additional-spring-configuration-metadata.json").toFile()).get("properties")
            .forEach(property -> lines.add("property " + property.get("name").asText() + " " + property.path("type").asText()));
        Files.readAllLines(META_INF.resolve("spring/org.springframework.boot.autoconfigure.AutoConfiguration.imports"))
            .forEach(name -> lines.add("auto-configuration " + name));
        new ClassFileImporter().importPackages("dev.lockstep.spring").stream()
            .filter(type -> type.getName().contains("AutoConfiguration")).flatMap(type -> type.getMethods().stream())
            .filter(method -> method.isAnnotatedWith(Bean.class)).forEach(method -> lines.add("bean " + method.getName()));
        return lines;
    }

    private static Stream<String> properties(String prefix, Class<?> type) {
        return Stream.of(type.getRecordComponents()).flatMap(component -> {
            String name = prefix + "." + dashed(component);
            return component.getType().isRecord() ? properties(name, component.getType())
                : Stream.of("property " + name + " " + component.getGenericType().getTypeName());
        });
    }

    private static String dashed(RecordComponent component) {
        return component.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    }
}
