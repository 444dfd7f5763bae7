package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many threads that send with one client take turns, and nothing that holds a lease waits behind them. */
@ArquillianTest
@RunAsClient
@SuppressWarnings("try") // a consumer works without being called
class SendLimitIT {
    private static final int LIMIT = 128;
    private static final int SENDERS = 200;

    private final TestQueue crowded = new TestQueue("ordered", false);
    private final TestQueue other = new TestQueue("ordered", false);

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allSendsArriveWithALimitedNumberInFlight(boolean isJms) throws IOException {
        try (Gateway gateway = new Gateway()) {
            LockstepClient client = gateway.client(Duration.ZERO);
            LockstepConnectionFactory factory = new LockstepConnectionFactory(client);

            CompletableFuture<Void> all = crowd(gateway, isJms ? () -> send(factory, crowded) : () -> apply(client));

            assertEquals(LIMIT, gateway.steps());
            gateway.letGo();
            all.join();
            assertEquals(SENDERS, crowded.total());
        }
    }

    @Test
    void consumersGoOnWhileSendsWait() throws IOException {
        try (Gateway gateway = new Gateway()) {
            LockstepClient client = gateway.client(Duration.ZERO);
            LockstepConnectionFactory factory = new LockstepConnectionFactory(client);
            send(factory, other);
            other.pushAll(List.of(1, 2));
            CompletableFuture<Void> all = crowd(gateway, () -> apply(client));

            try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
                context.setClientID(other.name());
                context.createTemporaryQueue();
                assertNotNull(context.createConsumer(context.createQueue(other.name())).receive(30_000));
                context.commit();
            }
            ReceivedMessage popped = client.pop(Subscription.to(other.name(), ""), 1, Duration.ofSeconds(30)).getFirst();
            assertTrue(client.extendLease(popped, 60));
            client.apply(new Step().ack(popped.ack()));
            TestQueue followUps = new TestQueue();
            try (Consumer _ = client.consume(Subscription.to(other.name(), ""), (_, _) -> new Step().push(followUps.name(), 1))) {
                await().until(() -> followUps.total() == 1);
            }

            assertFalse(all.isDone());
            gateway.letGo();
            all.join();
        }
    }

    /** Returns when every sender has sent or is waiting to. The answers are held back, and each send needs a call of its own. */
    private CompletableFuture<Void> crowd(Gateway gateway, Runnable send) {
        gateway.without("/api/v1/transaction/batch");
        int before = gateway.steps();
        gateway.hold("\"queueName\":\"" + crowded.name());
        List<CompletableFuture<Void>> sends = IntStream.range(0, SENDERS).mapToObj(_ -> new CompletableFuture<Void>()).toList();
        List<Thread> threads = sends.stream().map(result -> Thread.startVirtualThread(() -> {
            try {
                send.run();
                result.complete(null);
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        })).toList();
        await().until(() -> gateway.steps() - before >= LIMIT && crowded.total() == gateway.steps() - before
            && threads.stream().noneMatch(thread -> thread.getState() == Thread.State.RUNNABLE));
        assertEquals(List.of(), sends.stream().filter(CompletableFuture::isDone).toList());
        return CompletableFuture.allOf(sends.toArray(CompletableFuture[]::new));
    }

    private void apply(LockstepClient client) {
        client.apply(new Step().push(Push.to(crowded.name(), 1)));
    }

    private static void send(LockstepConnectionFactory factory, TestQueue queue) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue(queue.name()), "text");
        }
    }
}
