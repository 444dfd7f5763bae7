package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.function.IntSupplier;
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
        return BootVersion.compile("dev.lockstep.spring.retried.RetriedTransfers", source -> SpringVersion.getVersion().startsWith("6.")
            ? source.replace("resilience", "retry").replace("EnableResilientMethods", "EnableRetry").replace("includes", "retryFor")
            : source);
    }
}
