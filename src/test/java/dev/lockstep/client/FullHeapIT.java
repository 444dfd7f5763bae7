package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Step;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@ArquillianTest
@RunAsClient
class FullHeapIT {
    /** A service whose heap is full for three to ten seconds while it consumes. */
    public static final class Service {
        private static final int THREADS = 3;
        private static volatile Object[] ballast;

        public static void main(String[] arguments) throws InterruptedException {
            LockstepClient client = LockstepClient.builder(URI.create(arguments[0])).timeout(Duration.ofSeconds(5)).build();
            String queue = arguments[1];
            CountDownLatch busy = new CountDownLatch(20);
            CountDownLatch allThreads = new CountDownLatch(THREADS);
            client.checkHealth();
            Subscription subscription = Subscription.to(queue, "g").concurrency(THREADS).leaseSeconds(2);
            Consumer consumer = client.consume(subscription.backoff(Duration.ZERO, Duration.ZERO), (message, delivery) -> {
                busy.countDown();
                if (message.payload().equals("0") && delivery.attempt() == 1) {
                    // a class that is first initialised on a full heap stays unusable, so logging is used once before
                    throw new IOException("an ordinary failure");
                }
                if (message.payload().equals("-1")) {
                    allThreads.countDown();
                    allThreads.await();
                }
                return null;
            });
            busy.await();
            fillHeap();
            System.out.println("freed");
            System.out.println("healthy " + client.checkHealth());
            client.apply(new Step().push(queue, -1).push(queue, -1).push(queue, -1));
            allThreads.await();
            new Scanner(System.in, StandardCharsets.UTF_8).hasNext();
            consumer.close();
        }

        private static void fillHeap() {
            int size = 1 << 16;
            // links the method while there is memory for that
            LockSupport.parkNanos(1);
            // on a busy machine, the collections before 30 errors can take a minute
            long fullSince = System.nanoTime();
            for (int errors = 0; errors < 30 && (size > 1 || System.nanoTime() - fullSince < 10_000_000_000L);) {
                try {
                    Object[] more = new Object[size];
                    more[0] = ballast;
                    ballast = more;
                } catch (OutOfMemoryError full) {
                    fullSince = size > 1 ? System.nanoTime() : fullSince;
                    size = size > 16 ? size / 16 : 1;
                    errors++;
                    LockSupport.parkNanos(100_000_000);
                }
            }
            ballast = null;
        }
    }

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void allThreadsAndTheHealthCheckWorkAgainAfterwards(@TempDir Path folder) throws Exception {
        TestQueue queue = new TestQueue("ordered", false, "retryLimit", 100);
        queue.pushAll(IntStream.range(0, 200).boxed().toList());
        Path log = folder.resolve("log");
        Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx24m", "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1", "-cp", ConsumerTest.classPathOfService(), Service.class.getName(), Gateway.SERVER.toString(),
            queue.name()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            await("the end of the full heap").until(() -> !service.isAlive() || Files.readString(log).contains("freed"));
            await().until(() -> !service.isAlive() || Files.readString(log).contains("healthy") && queue.depth("g") == 0);
            service.getOutputStream().close();
            await().until(() -> !service.isAlive());
            assertEquals(0, service.exitValue());
            assertEquals(List.of(), queue.deadLetters());
        } finally {
            service.destroyForcibly();
            System.out.println(Files.readString(log));
        }
    }
}
