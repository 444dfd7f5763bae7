package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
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

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** In a JVM of its own, because JBoss Modules on the class path of the tests swallows what is logged. */
    @Test
    void warnsOfALostLease() throws IOException {
        String queue = Broker.unique("lost");
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.endsWith(".jar") || new File(entry).getName().matches("(jackson|lockstep).*"))
            .collect(Collectors.joining(File.pathSeparator));
        Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Duser.language=en", "-cp", classes,
            Service.class.getName(), Gateway.SERVER.toString(), queue).redirectErrorStream(true).start();
        String logged = new String(service.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(logged.contains("WARNING: The lease of message m-1 of queue " + queue + " is lost"), logged);
    }
}
