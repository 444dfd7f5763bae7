package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.host.app.Inbox;
import dev.lockstep.jms.context.JmsFactory;
import dev.lockstep.jms.mailbox.OwnClient;
import dev.lockstep.jms.team.StrictServlet;
import jakarta.annotation.Resource;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.jboss.jandex.CompositeIndex;
import org.jboss.jandex.Index;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which applications get the archive's Jakarta Messaging. */
@NullMarked
class MessagingUseTest {
    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Remote {}

    interface Injecting {
        @Inject
        void use(JMSContext context);
    }

    interface Referring {
        @Resource
        void setQueue(Queue queue);
    }

    interface Qualified {
        @Produces
        @Remote
        JMSContext open();

        @Inject
        void use(@Remote JMSContext context);
    }

    interface Calling {
        default JMSContext open(Object lookedUp) {
            return ((ConnectionFactory) lookedUp).createContext();
        }
    }

    interface Catching {
        default boolean isOfMessaging(Exception failure) {
            return failure instanceof JMSException;
        }
    }

    static class Adding implements Extension {}

    @JMSDestinationDefinition(name = "java:app/jms/orders", interfaceName = "jakarta.jms.Queue")
    interface Defining {}

    @Test
    void aClientOutweighsADefinitionAndWithAnExtensionAnInjectedContext() throws IOException {
        assertTrue(needsTheServer(Defining.class, ConnectionFactory.class));
        assertFalse(needsTheServer(Defining.class, ConnectionFactory.class, JmsFactory.class));
        assertTrue(needsTheServer(Injecting.class, Adding.class));
        assertFalse(needsTheServer(Injecting.class, Adding.class, ConnectionFactory.class, JmsFactory.class));
        assertTrue(needsTheServer(Referring.class, Adding.class, ConnectionFactory.class, JmsFactory.class));
    }

    @Test
    void codeThatOnlyKnowsAnExceptionNeedsOnlyTheApi() throws IOException {
        assertTrue(needsTheServer(Catching.class));
        assertFalse(needsTheServer(Catching.class, ConnectionFactory.class));
    }

    @ParameterizedTest
    @ValueSource(classes = {Inbox.class, StrictServlet.class, Injecting.class, Referring.class})
    void anAnnotationCountsInALibraryToo(Class<?> library) throws IOException {
        assertTrue(needsTheServer(Object.class, library));
    }

    @Test
    void aCallCountsOnlyOutsideLibraries() throws IOException {
        assertTrue(needsTheServer(Calling.class));
        assertFalse(needsTheServer(Object.class, Calling.class));
    }

    @Test
    void aClientHasBothTheApiAndAFactory() throws IOException {
        assertFalse(needsTheServer(Calling.class, ConnectionFactory.class, JmsFactory.class));
        assertTrue(needsTheServer(Calling.class, ConnectionFactory.class));
        assertTrue(needsTheServer(Calling.class, JmsFactory.class));
    }

    @Test
    void aProducerOfTheDefaultContextOutweighsAllButABean() throws IOException {
        assertFalse(needsTheServer(OwnClient.Contexts.class, Injecting.class, Referring.class, StrictServlet.class));
        assertTrue(needsTheServer(OwnClient.Contexts.class, Inbox.class));
    }

    @Test
    void aQualifiedContextDecidesNothing() throws IOException {
        assertFalse(needsTheServer(Qualified.class, Remote.class, ConnectionFactory.class, JmsFactory.class));
        assertTrue(needsTheServer(Qualified.class, Remote.class, ConnectionFactory.class, JmsFactory.class, Injecting.class));
    }

    @ParameterizedTest
    @CsvSource({"<j:message-driven>, true", "<res-type> jakarta.jms.ConnectionFactory</res-type>, true", "<jms-destination>, true",
        "<messaging-deployment xmlns='x'>, true", "<!-- <message-driven> -->, false", "<res-type>javax.sql.DataSource</res-type>, false",
        "<bean class='jakarta.jms.Session'/>, false"})
    void readsDescriptors(String text, boolean expected) throws IOException {
        assertEquals(expected, new MessagingUse(Index.of(Object.class), Index.of(Object.class), List.of(text)).needsTheServer());
    }

    private static boolean needsTheServer(Class<?> own, Class<?>... libraries) throws IOException {
        return new MessagingUse(CompositeIndex.create(Index.of(own), Index.of(libraries)), Index.of(own), List.of()).needsTheServer();
    }
}
