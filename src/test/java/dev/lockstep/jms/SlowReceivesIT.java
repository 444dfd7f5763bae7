package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.CommitRelay;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.testing.relay.RelayedServer;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jms.core.JmsTemplate;

/** A program gets its messages in order while commits are slow, whether it keeps its consumer or makes one for each receive. */
class SlowReceivesIT {
    private final CommitRelay relay = RelayedServer.relay();
    private final LockstepConnectionFactory factory =
        new LockstepConnectionFactory(new LockstepClient(URI.create("http://localhost:" + RelayedServer.server().httpPort())));
    private final String queue = Broker.unique("slow-receives");

    @BeforeEach
    void fillTheQueue() {
        Stream.of("0", "1", "2", "3").forEach(text -> new JmsTemplate(factory).convertAndSend(queue, text));
    }

    @Test
    void aPopStartsAfterTheOverdueOneHasGivenItsMessageBack() {
        try (AimedCommit pop = relay.aim(Fate.ANSWERED_LATE, queue, "open_message")) {
            assertNull(receive(100));
            pop.awaitCaught().releaseAfter(Duration.ofMillis(500));

            assertEquals("0", receive(MessagingCase.PATIENCE));
        }
    }

    @Test
    void aPopStartsAfterAnOverdueRollback() {
        AimedCommit otherStep;
        try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            assertEquals("0", jms.createConsumer(jms.createQueue(queue)).receiveBody(String.class));
            String other = Broker.unique("other");
            otherStep = relay.aim(Fate.SLOW, other);
            RelayedServer.server().http().sendAsync("POST", "/api/v1/transaction", new StepRequest().put("slow", other, 1));
            otherStep.awaitCaught();
        }
        try (otherStep) {
            otherStep.releaseAfter(Duration.ofMillis(500));

            assertEquals("0", receive(MessagingCase.PATIENCE));
        }
    }

    @Test
    @Tag("release")
    void everyMessageArrivesInOrderWhileCommitsTakeTwoSeconds() {
        List<Object> received = new ArrayList<>();
        relay.delayCommits(Duration.ofSeconds(2));
        try {
            MessagingCase.await().atMost(Duration.ofSeconds(90)).until(() -> {
                Optional.ofNullable(receive(5000)).ifPresent(received::add);
                return received.size() == 4;
            });
        } finally {
            relay.delayCommits(Duration.ZERO);
        }

        assertEquals(List.of("0", "1", "2", "3"), received);
    }

    /** The server claims for a long poll, and that commit outlasts the poll's timeout by almost five seconds. */
    @Test
    void aConsumerThatStaysOpenKeepsTheOrder() throws Exception {
        Broker broker = new Broker(RelayedServer.server().http());
        try (JMSContext jms = factory.createContext(); JMSContext sender = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = jms.createConsumer(jms.createQueue(queue));
            assertEquals(List.of("0", "1", "2", "3"), receiveFour(consumer));
            MessagingCase.await().until(() -> broker.http().get("/api/v1/resources/queues/" + queue + "/depth").json().get("pending")
                .asInt() == 0);
            Stream.of("4", "5", "6", "7").forEach(text -> sender.createProducer().send(sender.createQueue(queue), text));
            try (AimedCommit claim = relay.aim(Fate.SLOW, queue, "insert into lockstep.open_message")) {
                Future<List<String>> received = CompletableFuture.supplyAsync(() -> receiveFour(consumer));
                MessagingCase.await().until(() -> broker.waitingPops(queue) == 1);
                sender.commit();
                claim.awaitCaught().releaseAfter(Duration.ofSeconds(5));

                assertEquals(List.of("4", "5", "6", "7"), received.get());
            }
        }
    }

    private static List<String> receiveFour(JMSConsumer consumer) {
        List<String> received = new ArrayList<>();
        MessagingCase.await().pollInterval(Duration.ofMillis(1)).until(() -> {
            Optional.ofNullable(consumer.receiveBody(String.class, 200)).ifPresent(received::add);
            return received.size() == 4;
        });
        return received;
    }

    private Object receive(long timeout) {
        JmsTemplate template = new JmsTemplate(factory);
        template.setReceiveTimeout(timeout);
        return template.receiveAndConvert(queue);
    }
}
