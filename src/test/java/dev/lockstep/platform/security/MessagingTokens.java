package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.jms.LockstepInitialContextFactory;
import dev.lockstep.testing.ServerProcess;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Topic;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;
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

    @Test
    default void takesTheTokenFromJndi() throws NamingException {
        Properties properties = new Properties();
        properties.putAll(Map.of(Context.INITIAL_CONTEXT_FACTORY, LockstepInitialContextFactory.class.getName(), Context.PROVIDER_URL,
            "http://localhost:" + server().httpPort(), Context.SECURITY_CREDENTIALS, TestCaller.token(Map.of("role", "read-write"))));
        try (JMSContext jms = ((ConnectionFactory) new InitialContext(properties).lookup("ConnectionFactory")).createContext()) {
            jms.createProducer().send(jms.createQueue("jndi-token"), "let in");
            assertEquals("let in", jms.createConsumer(jms.createQueue("jndi-token")).receiveBody(String.class, 60_000));
        }
    }

    private JMSContext connect(String password) {
        return new LockstepConnectionFactory(new LockstepClient(URI.create("http://localhost:" + server().httpPort())))
            .createContext("anybody", password);
    }
}
