package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestQueue;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** The listeners of {@code Listeners.kt}, as Kotlin's compiler translates them. */
class SpringKotlinIT extends OnSharedServer {
    public static class WithoutReflection implements Runnable {
        @Override
        public void run() {
            new Application().with("queue", new TestQueue().name())
                .assertRefused("kotlin-reflect", ClassUtils.resolveClassName("dev.lockstep.spring.kotlin.Regular", null));
        }
    }

    private final TestQueue queue = new TestQueue("retryLimit", 0);
    private final Application application = new Application().with("queue", queue.name());

    private static Class<?> listener(String name) throws Exception {
        Path source = Path.of(System.getProperty("test.project.directory"), "src/test/resources/spring/Listeners.kt");
        Path classes = Path.of(System.getProperty("test.build.directory"), "kotlin-" + Files.readString(source).hashCode());
        if (!Files.exists(classes)) {
            String path = BootVersion.resolve("THREE,TOOLS");
            ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", path,
                "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler", "-no-stdlib", "-nowarn", "-jvm-target", "17", "-d", classes.toString(),
                "-cp", path + File.pathSeparator + BootVersion.classPath(), source.toString()).redirectErrorStream(true);
            builder.environment().put("JAVA_TOOL_OPTIONS", ShortRun.LINE);
            Process compiler = builder.start();
            String output = new String(compiler.getInputStream().readAllBytes());
            assertEquals(0, compiler.waitFor(), output);
        }
        BootVersion.addToClassPath(classes);
        return Class.forName("dev.lockstep.spring.kotlin." + name);
    }

    private Object callsOf(String listener) throws Exception {
        Class<?> type = listener(listener);
        try (ConfigurableApplicationContext context = application.start(type)) {
            await().until(() -> queue.depth("g") == 0);
            return ((Supplier<?>) context.getBean(type)).get();
        }
    }

    private List<String> errors() {
        return queue.deadLetters().stream().map(letter -> letter.path("errorMessage").asText()).sorted().toList();
    }

    @SpringTest
    void aMissingHeaderGetsTheDefaultValueOfItsParameter() throws Exception {
        queue.push("a");
        queue.push("b", "headers", Map.of("size", "1", "day", "Monday"));
        queue.push("c", "headers", Map.of("region", "us", "size", "2", "urgent", "false", "note", "n", "shop", "s"));
        queue.push("fails");
        assertEquals(List.of("eu-a 7 true none null annotation", "eu-b 1 true none Monday annotation", "us 2 false n null s"),
            callsOf("Defaults"));
        assertTrue(errors().get(0).contains("it fails in eu-fails") && !errors().get(0).contains("InvocationTarget"), errors().toString());
    }

    @SpringTest
    void alsoInRegularModeAndAHeaderWithoutOneStaysRequired() throws Exception {
        queue.push("a", "headers", Map.of("tenant", "t"));
        queue.push("b");
        assertEquals(List.of("t eu"), callsOf("Regular"));
        assertEquals(List.of("its result counts", "the header tenant is missing"), errors());
    }

    @SpringTest
    void aListOfSpringsMessagesIsABatch() throws Exception {
        queue.pushAll(List.of("a", "b"));
        assertEquals(List.of("a, b"), callsOf("Batches"));
    }

    @SpringTest
    void defaultValuesThatCannotWorkStopTheStart() throws Exception {
        application.assertRefused("remove @JvmOverloads", listener("Overloaded"));
        application.assertRefused("use the defaultValue of @Header", listener("WithValueClass"));
    }

    /** Spring Boot 4 itself needs that library for a bean in Kotlin. */
    @SpringTest(BootVersion.THREE)
    void soDoesTheLackOfKotlinsReflection() throws Exception {
        listener("Regular");
        BootVersion.runWithout("kotlin-reflect", WithoutReflection.class);
    }
}
