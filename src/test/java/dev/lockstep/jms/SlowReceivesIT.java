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
import jakarta.jms.JMSContext;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jms.core.JmsTemplate;

/** A program that makes a new consumer for each receive gets its messages in order, also while commits are slow. */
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

    private Object receive(long timeout) {
        JmsTemplate template = new JmsTemplate(factory);
        template.setReceiveTimeout(timeout);
        return template.receiveAndConvert(queue);
    }
}
