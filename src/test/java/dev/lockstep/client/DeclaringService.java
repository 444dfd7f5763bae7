package dev.lockstep.client;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/** Declares a work queue, has it deleted, and goes on popping. It has a JVM of its own, because JBoss Modules swallows the tests' log. */
public final class DeclaringService {
    private DeclaringService() {
    }

    /** Returns the log. */
    public static String run(URI server, String queue, String ownToken, String adminToken) throws IOException {
        Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", ConsumerTest.classPathOfService(),
            DeclaringService.class.getName(), server.toString(), queue, ownToken, adminToken).redirectErrorStream(true).start();
        return new String(service.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    public static void main(String[] arguments) {
        LockstepClient client = new LockstepClient(URI.create(arguments[0]), () -> arguments[2]);
        LockstepClient admin = client.token(() -> arguments[3]);
        String queue = arguments[1];
        client.configure(queue, Map.of("ordered", false));
        new RepeatableCalls(admin.calls).find("DELETE", "/api/v1/resources/queues/" + queue);
        for (int i = 0; i < 3; i++) {
            client.pop(Subscription.to(queue, "g"), 1, Duration.ZERO);
        }
        System.out.println("all popped");
    }
}
