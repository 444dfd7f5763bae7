package programs;

import dev.lockstep.client.LockstepClient;
import java.net.URI;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Each program sends numbers to a queue, and forwards them from there to its result queue. Some fail once, after they were forwarded. */
final class Numbers {
    private static final Set<String> FAILED = ConcurrentHashMap.newKeySet();

    private Numbers() {
    }

    /** Returns at the end of the standard input. */
    static void read(IntConsumer sender) {
        new Scanner(System.in).tokens().mapToInt(Integer::parseInt).forEach(sender);
    }

    static boolean fails(String queue, int number) {
        return number % 10 == 3 && FAILED.add(queue + " " + number);
    }

    static LockstepClient client(String servers) {
        return LockstepClient.builder(Stream.of(servers.split(",")).map(URI::create).toArray(URI[]::new)).build();
    }
}
