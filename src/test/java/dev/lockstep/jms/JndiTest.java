package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import javax.naming.CompositeName;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.InvalidNameException;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.OperationNotSupportedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the JNDI properties of a client may say. Nothing here calls a server. */
class JndiTest {
    static Context context(String... lines) throws NamingException, IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(String.join("\n", lines)));
        properties.put(Context.INITIAL_CONTEXT_FACTORY, "dev.lockstep.jms.LockstepInitialContextFactory");
        return new InitialContext(properties);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ConnectionFactory", "QueueConnectionFactory", "TopicConnectionFactory", "jms/RemoteConnectionFactory",
        "/jms/RemoteConnectionFactory", "java:/jms/RemoteConnectionFactory", "java:jboss/exported/jms/RemoteConnectionFactory"})
    void hasTheUsualFactories(String name) throws Exception {
        assertInstanceOf(ConnectionFactory.class, context("java.naming.provider.url=http://localhost:6632").lookup(name));
    }

    @Test
    void hasDeclaredAndDynamicDestinations() throws Exception {
        Context names = context("queue.jms/queue/orders=jms.queue.Orders ", "topic.news=all.news", "jboss.naming.client.ejb.context=true");
        assertEquals("Orders", ((Queue) names.lookup(new CompositeName("jms/queue/orders"))).getQueueName());
        assertEquals("Orders", ((Queue) ((Context) names.lookup("jms")).lookup("queue/orders")).getQueueName());
        assertEquals("all.news", ((Topic) names.lookup("news")).getTopicName());
        assertEquals("a/b", ((Queue) names.lookup("dynamicQueues/a/b")).getQueueName());
        assertEquals("c", ((Topic) names.lookup("dynamicTopics/c")).getTopicName());
        assertThrows(OperationNotSupportedException.class, () -> names.bind("other", "value"));
        names.close();
    }

    @ParameterizedTest
    @CsvSource({"jms/queue/test,queue.jms/queue/test=", "XAConnectionFactory,no XAConnectionFactory",
        "ConnectionFactory,connectionFactory.ConnectionFactory="})
    void guessesNoName(String name, String remedy) throws Exception {
        String message = assertThrows(NameNotFoundException.class, () -> context().lookup(name)).getMessage();
        assertTrue(message.contains(remedy), message);
    }

    @Test
    void refusesADestinationThatCannotExist() {
        assertTrue(assertThrows(InvalidNameException.class, () -> context("topic.all=news.#")).getMessage().startsWith("topic.all: "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:6632?enable-amq1-prefix=false", "http://localhost:6632?enable1xPrefixes=false;type=CF",
        "(http://localhost:1?tcpNoDelay=true,http://localhost:2)?ha=true&reconnectAttempts=-1&retryInterval=100",
        "http://localhost:1, http://localhost:2/queues?consumerWindowSize=0&consumerMaxRate=-1&autoGroup=false",
        "https://localhost?sslEnabled=true&user=me&password=secret&deserializationAllowList=com.example,org.example.Order&patience=0"})
    void acceptsHarmlessOptions(String url) throws Exception {
        assertInstanceOf(ConnectionFactory.class, context("connectionFactory.own=" + url).lookup("own"));
    }

    @ParameterizedTest
    @CsvSource({"enable-amq1-prefix=true,no prefix", "groupID=a,JMSXGroupID", "autoGroup=true,JMSXGroupID", "type=XA_CF,XAConnection",
        "producerMaxRate=5,rate", "sslEnabled=true,https://", "trustStorePath=a.jks,javax.net.ssl", "deserializationDenyList=a,allowed",
        "incomingInterceptorList=a.B,interceptors", "clientIdd=a,does not know the option clientIdd", "patience=-1,milliseconds"})
    void refusesWhatAnApplicationReliesOn(String option, String remedy) {
        assertRefused("http://localhost:6632?password=secret&" + option, remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp://localhost:61616?password=secret", "remote+http://localhost:8080", "http-remoting://localhost:8080", "",
        "localhost:6632", "http://me:secret@localhost", "(http://localhost:1,tcp://localhost:2)", "http://local host"})
    void refusesOtherProtocols(String url) {
        assertRefused(url, "like http://localhost:6632");
    }

    private static void assertRefused(String url, String remedy) {
        String message = assertThrows(ConfigurationException.class, () -> context("connectionFactory.own=" + url)).getMessage();
        assertTrue(message.startsWith("connectionFactory.own: ") && message.contains(remedy), message);
        assertFalse(message.contains("secret"), message);
    }
}
