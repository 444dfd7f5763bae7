package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.worker.spi.HandlerResult;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SubscriptionTest {
    private final Subscription plain = Subscription.to("q", "g");
    private final Subscription batching = plain.batchAcks(true);

    @Test
    void batchAcksIsPartOfItsValue() {
        assertNull(plain.batchAcks());
        assertNotEquals(plain, batching);
        assertEquals(batching, batching.batchAcks(true));
        assertNotEquals(plain, batching.batchAcks(false));
        assertSame(plain.observer(), batching.observer());
    }

    @Test
    void messagesPerAckIs1To1000AndPartOfItsValue() {
        Subscription runs = plain.messagesPerAck(1000);

        assertEquals(0, plain.messagesPerAck());
        assertNotEquals(plain, runs);
        assertNotEquals(plain, runs.messagesPerAck(1));
        assertEquals(runs.batchAcks(true), batching.messagesPerAck(1000));
        assertEquals(1000, runs.observer(new ConsumerObserver() { }).concurrency(2).batchAcks(false).messagesPerAck());
        assertThrows(IllegalArgumentException.class, () -> plain.messagesPerAck(0));
        assertThrows(IllegalArgumentException.class, () -> plain.messagesPerAck(1001));
    }

    @Test
    void theOtherOptionsKeepBatchAcks() {
        ConsumerObserver observer = new ConsumerObserver() { };
        Subscription changed = batching.observer(observer).fromNow().concurrency(2).leaseSeconds(5).where("a = 1")
            .backoff(Duration.ZERO, Duration.ZERO).backoffOfQueue().messagesPerTransaction(1).leaseAhead(false);
        assertTrue(changed.batchAcks());
        assertSame(observer, changed.observer());
        assertThrows(NullPointerException.class, () -> batching.observer(null));
    }

    @Test
    void aTransactionalConsumerRefusesBothOptions() {
        LockstepClient client = new LockstepClient(URI.create("http://localhost"));
        Transactor unused = work -> {
            throw new AssertionError("the database is not needed");
        };
        Exception refusal = assertThrows(IllegalArgumentException.class,
            () -> client.consume(batching, unused, (message, transaction) -> HandlerResult.completed()));
        assertTrue(refusal.getMessage().contains("batchAcks"));
        assertTrue(assertThrows(IllegalArgumentException.class,
            () -> client.consume(plain.messagesPerAck(2), unused, (message, transaction) -> HandlerResult.completed()))
            .getMessage().contains("messagesPerAck"));
    }
}
