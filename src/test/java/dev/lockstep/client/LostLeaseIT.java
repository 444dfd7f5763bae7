package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

@ArquillianTest
@RunAsClient
class LostLeaseIT {
    /** A service whose handler loses the lease of its first delivery. */
    public static final class Service {
        public static void main(String[] arguments) throws InterruptedException {
            LockstepClient client = new LockstepClient(URI.create(arguments[0]));
            client.apply(new Step().push(Push.to(arguments[1], 1).transactionId("m-1")));
            CountDownLatch deliveries = new CountDownLatch(2);
            Consumer consumer = client.consume(Subscription.to(arguments[1], "g"), (message, delivery) -> {
                if (delivery.attempt() == 1) {
                    client.apply(new Step().ack(delivery.ack().retry()));
                }
                deliveries.countDown();
                return null;
            });
            deliveries.await(1, TimeUnit.MINUTES);
            consumer.close();
        }
    }

    /** Its handler aborts its own job, and throws when it gets the signal. */
    static class AbortedService {
        public static void main(String[] arguments) throws InterruptedException {
            LockstepClient client = new LockstepClient(URI.create(arguments[0]));
            client.apply(new Step().push(Push.to(arguments[1], 1).transactionId("m-1")).push(Push.to(arguments[1], 2)));
            CountDownLatch next = new CountDownLatch(1);
            Consumer consumer = client.consume(Subscription.to(arguments[1], "g").leaseSeconds(9), (message, delivery) -> {
                if (message.offset() > 0) {
                    next.countDown();
                    return null;
                }
                client.jobs().abort(arguments[1], "m-1");
                while (!delivery.isStopRequested()) {
                    next.await(20, TimeUnit.MILLISECONDS);
                }
                throw new InterruptedException();
            });
            next.await(1, TimeUnit.MINUTES);
            consumer.close();
        }
    }

    /** Its acks of a run are under way when the lease ends. */
    static class RunningService {
        public static void main(String[] arguments) throws InterruptedException {
            LockstepClient client = new LockstepClient(URI.create(arguments[0]));
            Step jobs = new Step();
            IntStream.range(0, 20).forEach(job -> jobs.push(arguments[1], job));
            client.apply(jobs);
            AtomicBoolean hasEndedLease = new AtomicBoolean();
            CountDownLatch last = new CountDownLatch(1);
            long stopped = System.nanoTime();
            Subscription runs = Subscription.to(arguments[1], "g").messagesPerAck(100);
            Consumer consumer = Consumers.STANDARD.ofSteps(client.calls, runs, (message, delivery) -> {
                if (message.offset() == 1 && !hasEndedLease.getAndSet(true)) {
                    client.apply(new Step().ack(delivery.ack().retry()));
                } else if (message.offset() == 1) {
                    last.countDown();
                }
                return null;
            }, () -> stopped);
            last.await(1, TimeUnit.MINUTES);
            consumer.close();
        }
    }

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void warnsOfALostLease() throws IOException {
        String queue = Broker.unique("lost");
        String logged = logOf(Service.class, queue);
        assertTrue(logged.contains("WARNING: The lease of message m-1 of queue " + queue + " is lost"), logged);
    }

    @Test
    void logsOneLineForAnAbortedJob() throws IOException {
        String logged = logOf(AbortedService.class, Broker.unique("lost"));
        assertEquals(List.of(true), logged.lines().filter(line -> line.startsWith("WARNING") && line.contains("m-1"))
            .map(line -> line.contains("aborted")).toList(), logged);
    }

    @Test
    void logsOneLineForAllUnconfirmedJobsOfALostLease() throws IOException {
        String logged = logOf(RunningService.class, Broker.unique("lost"));
        assertEquals(1, logged.lines().filter(line -> line.startsWith("WARNING") && line.contains("is lost")).count(), logged);
    }

    /** In a JVM of its own, because JBoss Modules on the class path of the tests swallows what is logged. */
    private static String logOf(Class<?> program, String queue) throws IOException {
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.endsWith(".jar") || new File(entry).getName().matches("(jackson|lockstep).*"))
            .collect(Collectors.joining(File.pathSeparator));
        Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Duser.language=en", "-cp", classes,
            program.getName(), Gateway.SERVER.toString(), queue).redirectErrorStream(true).start();
        return new String(service.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
