package dev.lockstep.client;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A message that a consumer has popped.
 *
 * @param receipt null if the server is too old for an ack in SQL
 */
@NullMarked
record Leased(ReceivedMessage received, @Nullable String receipt, Lease lease) {
    UUID id() {
        return received.message().id();
    }

    /** If this fails, the messages come again when their leases end. */
    static void giveBack(List<Leased> messages) {
        // a stop that interrupts must leave no lease either
        boolean wasInterrupted = Thread.interrupted();
        for (List<Leased> some : messages.stream().collect(Collectors.groupingBy(Leased::lease)).values()) {
            try {
                some.get(0).lease.giveBack(some.stream().map(Leased::received).toList());
            } catch (RuntimeException e) {
                ConsumerContext.LOG.log(System.Logger.Level.WARNING, "Messages of queue " + some.get(0).received.message().queue()
                    + " were not given back, and come again when their lease ends: " + e);
                if (e instanceof CallFailedException failed && failed.status() == 0) {
                    // no server answers, and a stop must not wait for each lease
                    break;
                }
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
