package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.FailedMessage;
import dev.lockstep.client.Gateway;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import jakarta.json.JsonException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The failures of a remote consumer count and say why, even if a gateway refuses their report. */
@ArquillianTest
@RunAsClient
class RefusedReportsIT extends MessagingCase {
    private JMSContext behind(Gateway gateway, int mode) {
        return kept(new LockstepConnectionFactory(gateway.client(Duration.ZERO)).createContext(mode));
    }

    private List<String> errors() {
        return client.deadLetters(name, 10, 0).stream().map(FailedMessage::error).toList();
    }

    @Test
    void aListenerWhoseErrorIsRefusedReachesTheRetryLimit() throws IOException, JMSException {
        Gateway gateway = kept(new Gateway());
        gateway.refuse(403, body -> body.contains("<html>"));
        fill(3);
        client.configure(name, Map.of("retryLimit", 1));
        List<String> calls = new CopyOnWriteArrayList<>();

        behind(gateway, JMSContext.AUTO_ACKNOWLEDGE).createConsumer(queue).setMessageListener(message -> {
            calls.add(counted(message));
            if (text(message).equals("1")) {
                throw new IllegalStateException("the shop answered <html>");
            }
        });

        await().atMost(SOON).until(() -> calls.size() >= 4 && leased() == 0);
        assertEquals(List.of("0:1", "1:1", "1:2", "2:1"), calls.stream().sorted().toList());
        assertEquals(List.of("The error text was refused with HTTP 403. See the log of the consumer"), errors());
    }

    @ParameterizedTest
    @CsvSource({"403, 1", "413, 1", "401, 0", "503, 0"})
    void aCommitCountsAsAFailureIfTheContentOfItsMessageIsRefused(int status, int deadLetters) throws IOException, JMSException {
        Gateway gateway = kept(new Gateway());
        gateway.refuse(status, body -> body.contains("<html>"));
        fill(1);
        client.configure(name, Map.of("retryLimit", 0));
        JMSContext session = behind(gateway, JMSContext.SESSION_TRANSACTED);
        assertEquals("0", text(session.createConsumer(queue).receive(SOON.toMillis())));
        session.createProducer().send(queue, "<html>");

        assertThrows(JMSRuntimeException.class, session::commit);

        session.close();
        await().atMost(SOON).until(() -> leased() == 0);
        assertEquals(deadLetters, errors().size());
    }

    @Test
    void aRollbackThatIsTooLargeIsSplitAndKeepsItsText() throws IOException, JMSException {
        Gateway gateway = kept(new Gateway());
        gateway.refuse(413, body -> body.indexOf("leaseId") != body.lastIndexOf("leaseId"));
        fill(3);
        client.configure(name, Map.of("retryLimit", 0));
        JMSContext session = behind(gateway, JMSContext.SESSION_TRANSACTED);
        assertGets(session.createConsumer(queue), "0", "1", "2");

        session.rollback();

        await().atMost(SOON).until(() -> errors().size() == 3);
        assertEquals(List.of(), errors().stream().filter(error -> error.contains("refused")).toList());
    }

    @Test
    void theErrorOfAListenerLeavesOutTheTextOfAMapper() throws JMSException {
        fill(1);
        client.configure(name, Map.of("retryLimit", 0));

        kept(factory.createContext()).createConsumer(queue).setMessageListener(message -> {
            throw new JsonException("secret");
        });

        await().until(() -> !errors().isEmpty());
        assertEquals(List.of("jakarta.json.JsonException: (left out, because it may quote the payload)"), errors());
    }

    @Test
    void aCommitAfterAnAbortNamesThatCause() {
        JMSContext transacted = kept(factory.createContext(JMSContext.SESSION_TRANSACTED));
        JMSConsumer consumer = transacted.createConsumer(queue);
        client.apply(new Step().push(Push.to(name, 1).transactionId("job")));
        assertEquals("1", text(consumer.receive(PATIENCE)));
        assertEquals(Cancellation.CANCELLED, client.jobs().abort(name, "job"));

        JMSRuntimeException failure = assertThrows(TransactionRolledBackRuntimeException.class, transacted::commit);

        assertEquals("rejected_ack", failure.getErrorCode());
        assertTrue(String.valueOf(failure.getMessage()).contains("was aborted"), failure::toString);
    }
}
