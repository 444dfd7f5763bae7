package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.Gateway;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Test;
import org.springframework.jms.core.JmsTemplate;

/** A {@code JmsTemplate} has a new consumer for each receive. */
@ArquillianTest
@RunAsClient
class FarSelectorsIT extends MessagingCase {
    private static final String MINE = "Kind = 'm'";

    @Test
    void repeatedReceivesGetBehindABacklogThatOutlastsEachOfThem() throws JMSException, IOException {
        fill(2000);
        send(queue, "mine", "mine too");
        Gateway gateway = kept(new Gateway());
        JmsTemplate template = new JmsTemplate(gateway.factory());
        template.setReceiveTimeout(100);

        gateway.delay("/pull/peek", Duration.ofMillis(400));
        for (String text : new String[] {"mine", "mine too"}) {
            assertEquals(text, await().until(() -> template.receiveSelectedAndConvert(queue, MINE), Objects::nonNull));
        }
    }

    @Test
    void aNewConsumerReadsAShortQueueFromItsStart() {
        JmsTemplate template = new JmsTemplate(factory);
        template.setReceiveTimeout(PATIENCE);
        send(queue, "other", "mine", "mine too");
        assertEquals("mine", template.receiveSelectedAndConvert(queue, MINE));

        jms.createProducer().setProperty("Kind", "m").setPriority(9).send(queue, "urgent");

        assertEquals("urgent", template.receiveSelectedAndConvert(queue, MINE));
    }
}
