package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestQueue;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** The listeners of {@code Listeners.kt}, as Kotlin's compiler translates them. */
@Tag("release")
class SpringKotlinIT extends OnSharedServer {
    public static class WithoutReflection implements Runnable {
        @Override
        public void run() {
            Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
            SpringKotlinIT test = new SpringKotlinIT();
            test.queue.push("a", "headers", Map.of("tenant", "t", "region", "us"));
            test.queue.push("b", "headers", Map.of("tenant", "t"));
            try (Output output = new Output()) {
                assertEquals(List.of("t us"), test.callsOf(ClassUtils.resolveClassName("dev.lockstep.spring.kotlin.Regular", null)));
                output.assertOneWarning("kotlin-reflect");
            }
            assertEquals(List.of("its result counts", "the header region is missing"), test.errors());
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
                "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler", "-no-stdlib", "-nowarn", "-jvm-target", "25", "-d", classes.toString(),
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
        return callsOf(listener(listener));
    }

    private Object callsOf(Class<?> type) {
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
    void validBeforeAListValidatesItsElements() throws Exception {
        queue.pushAll(List.of(Map.of("amount", 0), Map.of("amount", 1)));
        application.using("Jackson", "Validation");
        assertEquals(List.of("1"), callsOf("Validating"));
        assertEquals(List.of("the payload is invalid: amount: must be greater than 0"), errors());
    }

    @SpringTest
    void noMessageOfHibernateValidatorQuotesTheValue() throws Exception {
        String number = "4111111111111112";
        queue.push(Map.of("luhn", number, "mod10", number, "mod11", number, "number", number, "code", "3", "limit", 1, "validity", "PT1S"));
        application.using("Jackson", "Validation");
        try (Output output = new Output()) {
            assertEquals(List.of(), callsOf("Charging"));
            assertEquals(List.of(), output.linesWith(number));
            assertEquals(List.of(), output.linesWith("Exception"));
        }
        assertEquals(List.of("the payload is invalid: code: must match \"^\\d{3}$\"; limit: must be greater than or equal to 10; "
            + "luhn: violates @LuhnCheck; mod10: violates @Mod10Check; mod11: violates @Mod11Check; number: invalid credit card number; "
            + "validity: must be longer than or equal to 1 day"), errors());
    }

    @SpringTest
    void aSuspendingFunctionIsRefusedAsSuch() throws Exception {
        application.assertRefused("Remove suspend", listener("Suspending"));
    }

    @SpringTest
    void overloadsAreRefusedBecauseTheyWouldShareAGroup() throws Exception {
        application.assertRefused("Overloaded.run(String), made by @JvmOverloads", listener("Overloaded"));
    }

    @SpringTest
    void defaultValuesWithAValueClassCauseAWarning() throws Exception {
        queue.push("a", "headers", Map.of("region", "us"));
        try (Output output = new Output()) {
            assertEquals(List.of("us null"), callsOf("WithValueClass"));
            output.assertOneWarning("Use the defaultValue of @Header");
        }
    }

    /** Spring Boot 4 itself needs that library for a bean in Kotlin. */
    @SpringTest(BootVersion.THREE)
    void soDoesTheLackOfKotlinsReflection() throws Exception {
        listener("Regular");
        BootVersion.runWithout("kotlin-reflect", WithoutReflection.class);
    }
}
