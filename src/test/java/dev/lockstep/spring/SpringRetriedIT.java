package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestQueue;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.SpringVersion;

/** A timeout interrupts a method with retry advice. */
class SpringRetriedIT extends OnSharedServer {
    @SpringTest
    void anInterruptedMethodIsNotRetriedButOthersMaySaveProgress() throws Exception {
        Class<?> transfers = compiledExample();
        TestQueue regular = new TestQueue("ordered", false);
        TestQueue transactional = new TestQueue("ordered", false);
        Row.createTable();
        try (ConfigurableApplicationContext context = new Application().with("regular", regular.name())
                .with("transactional", transactional.name()).with("spring.datasource.hikari.maximum-pool-size", 16).start(transfers)) {
            List<?> ended = (List<?>) ((Supplier<?>) context.getBean(transfers)).get();
            List<String> interrupted = List.of("plain", "wrapped", "template", "aspect", "again", "progress", "unretried");
            regular.pushAll(interrupted);
            regular.push("healthy");
            transactional.push("apart");
            await().until(() -> regular.depth("g") + transactional.depth("g") == 0
                && Stream.concat(interrupted.stream(), Stream.of("apart")).allMatch(name -> Collections.frequency(ended, name) == 2));

            assertEquals(List.of("again", "apart", "aspect", "healthy", "plain", "progress", "saved", "saved at the second try",
                "saved without advice", "template", "unretried", "wrapped"),
                Row.names().stream().map(name -> name.substring(0, name.indexOf(':'))).sorted().toList());
            assertTrue(ended.toString().contains("Bank.bookApart is not called again"), ended::toString);
        }
    }

    /** The example is written for Spring 7. Spring Boot 3.5 has the annotations in Spring Retry. */
    private static Class<?> compiledExample() throws Exception {
        return BootVersion.compile("dev.lockstep.spring.retried.RetriedTransfers", source -> SpringVersion.getVersion().startsWith("6.")
            ? source.replace("resilience", "retry").replace("EnableResilientMethods", "EnableRetry").replace("includes", "retryFor")
                .replace("maxRetries", "maxAttempts")
            : source);
    }
}
