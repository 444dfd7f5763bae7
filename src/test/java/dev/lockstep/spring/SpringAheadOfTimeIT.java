package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.step.Json;
import dev.lockstep.testing.TestDatabase;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.springframework.aot.AotDetector;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.context.aot.AotApplicationContextInitializer;
import org.springframework.core.SpringProperties;

/**
 * An application that starts from the code of Spring's AOT processing. Each {@link BootVersion} can have only one, because the generated
 * classes of two applications have the same names.
 */
@Tag("release")
class SpringAheadOfTimeIT extends OnSharedServer {
    private static Application application;

    static class Mails {
        private final List<String> sent = new CopyOnWriteArrayList<>();

        @LockstepListener(queue = "${queue}", group = "g")
        void send(String text) {
            sent.add(text);
        }
    }

    /** The generated code is named after the class with the main method. */
    public static class WithFlyway {
        public static void main(String[] arguments) {
            application.start(Mails.class);
        }
    }

    public static class WithLiquibase {
        public static void main(String[] arguments) {
            application.start(Mails.class);
        }
    }

    @SpringTest(BootVersion.THREE)
    void flywayMayPush() throws Exception {
        assertInitialises(WithFlyway.class, new Application().using("Flyway").with("spring.flyway.default-schema", "spring_aot")
            .with("spring.flyway.locations", "classpath:spring/flyway"));
    }

    @SpringTest(BootVersion.FOUR)
    void liquibaseMayPush() throws Exception {
        assertInitialises(WithLiquibase.class, new Application().using("Liquibase").with("spring.liquibase.analytics-enabled", false)
            .with("spring.liquibase.change-log", "classpath:spring/liquibase.yaml").with("spring.liquibase.show-summary", "off"));
    }

    private static void assertInitialises(Class<?> main, Application initialising) throws Exception {
        String queue = "aot-" + UUID.randomUUID();
        application = initialising.using("Jackson").with("queue", queue)
            .with("spring.datasource.hikari.connection-init-sql", "set search_path = spring_aot; set test.queue = '" + queue + "'");
        process(main);
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("drop schema if exists spring_aot cascade; create schema spring_aot");
        SpringProperties.setFlag(AotDetector.AOT_ENABLED);
        application.initializedBy(AotApplicationContextInitializer.forInitializerClasses(
            main.getName().replace('$', '_') + "__ApplicationContextInitializer"));
        try (ConfigurableApplicationContext context = application.start(Mails.class)) {
            assertFalse(context.containsBean(AnnotationConfigUtils.CONFIGURATION_ANNOTATION_PROCESSOR_BEAN_NAME), "no generated code");
            await().until(() -> context.getBean(Mails.class).sent.equals(List.of("seed")));
            assertThrows(IllegalArgumentException.class, () -> Json.ofPayload(10.5).as(int.class), "the mapper is still Spring Boot's");
        } finally {
            SpringProperties.setProperty(AotDetector.AOT_ENABLED, null);
            database.execute("drop schema spring_aot cascade");
        }
    }

    /** Does what {@code spring-boot:process-aot} does. */
    private static void process(Class<?> main) throws Exception {
        Path folder = Files.createTempDirectory(Path.of(System.getProperty("test.build.directory")), "aot");
        Path sources = folder.resolve("sources");
        Path classes = folder.resolve("classes");
        new SpringApplicationAotProcessor(main, AbstractAotProcessor.Settings.builder().sourceOutput(sources).classOutput(classes)
            .resourceOutput(folder.resolve("resources")).groupId("test").artifactId("application").build(), new String[0]).process();
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", Files.createDirectories(classes).toString(),
            "-cp", BootVersion.classPath() + File.pathSeparator + classes));
        try (Stream<Path> files = Files.walk(sources)) {
            files.filter(Files::isRegularFile).map(Path::toString).forEach(arguments::add);
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new)), output::toString);
        BootVersion.addToClassPath(classes);
    }
}
