package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.testing.ServerProcess;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Topic;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The password of a connection of Jakarta Messaging is its token. */
interface MessagingTokens {

    ServerProcess server();

    @Test
    default void refusesAWrongPasswordWithoutRepeatingIt() {
        assertThrows(JMSSecurityRuntimeException.class, () -> connect("secret"));
        for (String noHeader : List.of("secret\nsecret", "secret€")) {
            assertFalse(assertThrows(JMSRuntimeException.class, () -> connect(noHeader)).getMessage().contains("secret"));
        }
    }

    @Test
    default void keepsASubscriptionThatTheRoleMayNotDelete() {
        // with the line break of a token that was read from a file
        try (JMSContext jms = connect(TestCaller.token(Map.of("role", "read-write")) + "\n")) {
            Topic topic = jms.createTopic("tokens");
            jms.createSharedDurableConsumer(topic, "tokens").close();
            jms.createProducer().send(topic, "kept");
            assertThrows(JMSSecurityRuntimeException.class, () -> jms.unsubscribe("tokens"));
            assertThrows(JMSSecurityRuntimeException.class, () -> jms.createSharedDurableConsumer(topic, "tokens", "a = 1"));
            assertEquals("kept", jms.createSharedDurableConsumer(topic, "tokens").receiveBody(String.class, 60_000));
        }
        try (JMSContext jms = connect(TestCaller.token(Map.of("role", "admin")))) {
            jms.unsubscribe("tokens");
        }
    }

    private JMSContext connect(String password) {
        return new LockstepConnectionFactory(new LockstepClient(URI.create("http://localhost:" + server().httpPort())))
            .createContext("anybody", password);
    }
}
