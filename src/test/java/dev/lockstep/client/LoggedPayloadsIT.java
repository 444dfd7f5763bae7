package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.step.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import jakarta.jms.JMSContext;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the libraries log of a failed handler. They run in a JVM of their own, because JBoss Modules swallows the log of the tests. */
@ArquillianTest
class LoggedPayloadsIT {
    @TempDir
    private Path folder;

    record Patient(int age, int weight) {
    }

    /** Fails for the messages of three queues. */
    public static final class Service {
        public static void main(String[] arguments) throws IOException {
            LockstepClient client = new LockstepClient(URI.create(arguments[0]));
            client.consume(Subscription.to(arguments[1], "g"), (message, delivery) -> {
                new Json("{\"age\":\"4111-secret\"}").as(Patient.class);
                return null;
            });
            client.consume(Subscription.to(arguments[2], "g"), (message, delivery) -> {
                throw new IllegalStateException("no payment", new IOException("the bank is closed"));
            });
            JMSContext context = new LockstepConnectionFactory(client).createContext();
            context.createConsumer(context.createQueue(arguments[3]))
                .setMessageListener(message -> new Json("{\"weight\":\"4111-secret\"}").as(Patient.class));
            System.exit(System.in.read());
        }
    }

    @Deployment(testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Test
    void leaveOutTheTextOfAMapperButNameTheFieldAndKeepOtherTexts() throws IOException {
        List<TestQueue> queues = Stream.generate(() -> new TestQueue("retryLimit", 0)).limit(3).toList();
        queues.forEach(queue -> queue.push(1));
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.contains("jboss-modules")).collect(Collectors.joining(File.pathSeparator));
        Path output = folder.resolve("output.log");

        Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", classes, Service.class.getName(),
            Gateway.SERVER.toString(), queues.get(0).name(), queues.get(1).name(), queues.get(2).name())
            .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertEquals(List.of(1, 1, 1),
                queues.stream().map(queue -> queue.deadLetters().size()).toList(), Files.readString(output)));
        } finally {
            service.destroyForcibly();
        }

        String log = Files.readString(output);
        assertFalse(log.contains("4111-secret"), log);
        List.of("at age", "at weight", "InvalidFormatException", "Caused by: java.io.IOException: the bank is closed",
            "in attempt 1. If a retry is left, the next comes at once, or after the queue's retryBackoff")
            .forEach(part -> assertTrue(log.contains(part), part + " in " + log));
    }
}
