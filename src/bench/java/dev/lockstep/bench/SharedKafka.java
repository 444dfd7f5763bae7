package dev.lockstep.bench;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The broker that consecutive scenarios share, so that it stays warm. */
@NullMarked
final class SharedKafka {
    private static Steps.@Nullable Peer running;

    private SharedKafka() {
    }

    /** Only the profile {@code bench} has Kafka's libraries, and compiles the broker's class. */
    static Steps.Peer started() throws ReflectiveOperationException {
        if (running == null) {
            running = Class.forName(Steps.class.getPackageName() + ".KafkaBroker").asSubclass(Steps.Peer.class).getDeclaredConstructor()
                .newInstance();
        }
        return running;
    }

    static void stop() throws Exception {
        try (Steps.Peer _ = running) {
            running = null;
        }
    }
}
