package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.step.Ack;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** A message that a consumer has popped. */
@NullMarked
record Leased(PopResult.Delivery delivery, Lease lease) {
    ReceivedMessage received() {
        return delivery.received();
    }

    /** An ack that will probably be rejected gets its own call, so that it does not make other acks fail. */
    boolean mayShareCall() {
        return lease.sharesAcks() && !isLost();
    }

    boolean isLost() {
        return lease.hasLost(received().message());
    }

    /** Whether the ack refers to this delivery, with any status. */
    boolean isNamedBy(Ack ack) {
        Ack own = received().ack();
        return new Conflicts(own).isOwnAck(ack) && Objects.equals(ack.leaseId(), own.leaseId()) && ack.offset().equals(own.offset());
    }

    boolean hasExpired() {
        return PrefetchPolicy.hasExpired(lease.age(), delivery.ttlMillis());
    }

    int characters() {
        return received().message().payload().length();
    }

    UUID id() {
        return received().message().id();
    }

    /** Names the message in the log. */
    String subject() {
        return "message " + received().message().transactionId() + " of queue " + received().message().queue();
    }
}
