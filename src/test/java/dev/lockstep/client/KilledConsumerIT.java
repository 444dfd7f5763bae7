package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.io.BufferedReader;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the finished jobs that come again after a consumer with the defaults and one thread is killed. */
@ArquillianTest
@RunAsClient
@Tag("release")
class KilledConsumerIT {
    /** Prints each job when it has finished. */
    public static final class Service {
        public static void main(String[] arguments) {
            long work = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(arguments[2]));
            new LockstepClient(URI.create(arguments[0])).consume(Subscription.to(arguments[1], "g").leaseSeconds(3), (message, any) -> {
                for (long start = System.nanoTime(); System.nanoTime() - start < work;) {
                    Thread.onSpinWait();
                }
                System.out.println(message.payload());
                return null;
            });
        }
    }

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** Beside the unconfirmed jobs of a work queue, the one that was about to be acked may come again. */
    @ParameterizedTest
    @CsvSource({"0, 6000, 1001, false", "0, 600, 1, true", "1, 600, 50, false", "1, 300, 1, true", "20, 40, 1, false",
        "20, 40, 1, true"})
    void aKillLosesNothingAndRepeatsLittle(int millis, int jobs, int mostRepeated, boolean ordered) throws Exception {
        TestQueue queue = new TestQueue("ordered", ordered);
        for (int first = 0; first < jobs; first += 500) {
            queue.pushAll(IntStream.range(first, Math.min(jobs, first + 500)).boxed().toList());
        }

        List<Integer> before = runAndKill(queue, millis, jobs / 2);
        ConcurrentLinkedQueue<Integer> after = new ConcurrentLinkedQueue<>();
        Consumer successor = new LockstepClient(Gateway.SERVER).consume(Subscription.to(queue.name(), "g"), (message, delivery) -> {
            after.add(message.as(Integer.class));
            return null;
        });
        try (successor) {
            await().atMost(Duration.ofMinutes(2)).until(() -> queue.depth("g") == 0);
        }

        List<Integer> distinct = Stream.concat(before.stream(), after.stream()).distinct().toList();
        assertEquals(IntStream.range(0, jobs).boxed().toList(), ordered ? distinct : distinct.stream().sorted().toList());
        int repeated = before.size() + after.size() - jobs;
        System.out.printf("a kill has repeated %d jobs of %d ms, ordered: %s%n", repeated, millis, ordered);
        assertTrue(repeated <= mostRepeated, repeated + " jobs were repeated");
    }

    private static List<Integer> runAndKill(TestQueue queue, int millis, int killAfter) throws Exception {
        Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-cp",
            ConsumerTest.classPathOfService(), Service.class.getName(), Gateway.SERVER.toString(), queue.name(), "" + millis)
            .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        List<Integer> finished = new ArrayList<>();
        try (BufferedReader output = service.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                finished.add(Integer.valueOf(line));
                if (finished.size() == killAfter) {
                    // unlike the process, its handle leaves the output open
                    service.toHandle().destroyForcibly();
                }
            }
        } finally {
            service.destroyForcibly();
        }
        assertTrue(finished.size() >= killAfter, "the service has ended by itself");
        return finished;
    }
}
