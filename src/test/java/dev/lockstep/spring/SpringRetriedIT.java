package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.TestQueue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import javax.tools.ToolProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.SpringVersion;

/** A {@code @Retryable} method is interrupted by a timeout, as in docs/stopping.md. */
class SpringRetriedIT extends OnSharedServer {
    @SpringTest
    void onlyAMethodThatChecksTheStopSignalBooksOnce() throws Exception {
        Class<?> transfers = compiledExample();
        TestQueue queue = new TestQueue("ordered", false);
        Row.createTable();
        try (ConfigurableApplicationContext context = new Application().with("queue", queue.name()).start(transfers)) {
            queue.pushAll(List.of("example", "wrapped", "checked", "unchecked"));
            await().until(() -> ((IntSupplier) context.getBean(transfers)).getAsInt() >= 8 && queue.depth("g") == 0);
        }
        assertEquals(List.of("checked", "example", "unchecked", "unchecked", "wrapped", "wrapped"),
            Row.names().stream().map(name -> name.substring(0, name.indexOf(':'))).toList());
    }

    /** The example is written for Spring 7. Spring Boot 3.5 has the annotations in Spring Retry. */
    private static Class<?> compiledExample() throws Exception {
        String source = Files.readString(
            Path.of(System.getProperty("test.project.directory"), "src/test/resources/spring/RetriedTransfers.java"));
        if (SpringVersion.getVersion().startsWith("6.")) {
            source = source.replace("resilience", "retry").replace("EnableResilientMethods", "EnableRetry").replace("includes", "retryFor");
        }
        Path folder = Files.createTempDirectory(Path.of(System.getProperty("test.build.directory")), "retried");
        Path file = Files.writeString(folder.resolve("RetriedTransfers.java"), source);
        assertEquals(0, ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-cp", BootVersion.classPath(), "-d", folder.toString(), file.toString()));
        BootVersion.addToClassPath(folder);
        return Class.forName("dev.lockstep.spring.retried.RetriedTransfers");
    }
}
