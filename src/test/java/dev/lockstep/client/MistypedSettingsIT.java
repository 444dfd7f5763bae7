package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.jms.LockstepInitialContextFactory;
import dev.lockstep.jms.adapter.BeanOptions;
import dev.lockstep.jms.broker.Milliseconds;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TypoLog;
import jakarta.jms.JMSContext;
import java.net.URI;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.NamingException;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The client and Jakarta Messaging warn of settings that are probably mistyped. */
@ArquillianTest
@RunAsClient
class MistypedSettingsIT {
    private final String server = "http://localhost:" + Integer.getInteger("test.http.port");
    private final String name = Broker.unique("typo");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void theClientWarnsOfEachName() {
        TypoLog log = new TypoLog();
        useClient("");
        log.assertWarnings();
        useClient(" ");
        log.assertWarnings("-consumed \"", "-group \"", "-popped \"", "-configured \"", "-pushed \"", "-schedule \"", "-runs \"");
    }

    private void useClient(String end) {
        LockstepClient client = new LockstepClient(URI.create(server));
        client.consume(Subscription.to(name + "-consumed" + end, name + "-group" + end), (message, delivery) -> new Step()).close();
        client.pop(Subscription.to(name + "-popped" + end, ""), 1, Duration.ZERO);
        client.configure(name + "-configured" + end, Map.of());
        client.apply(new Step().push(Push.to(name + "-pushed" + end, 1)));
        client.schedule(name + "-schedule" + end, Recurrence.everySeconds(86_400), Push.to(name + "-runs" + end, 1));
        client.deleteSchedule(name + "-schedule" + end);
    }

    @Test
    void messagingWarnsOfEachName() {
        TypoLog log = new TypoLog();
        useMessaging("");
        log.assertWarnings();
        useMessaging(" ");
        log.assertWarnings("-client \"", "-queue \"", "-topic \"", "-subscription \"");
    }

    private void useMessaging(String end) {
        LockstepConnectionFactory factory = new LockstepConnectionFactory(new LockstepClient(URI.create(server)));
        try (JMSContext context = factory.clientId(name + "-client" + end).createContext()) {
            context.createProducer().send(context.createQueue(name + "-queue" + end), "text");
            context.createDurableConsumer(context.createTopic(name + "-topic" + end), name + "-subscription" + end).close();
        }
    }

    @Test
    void messagingWarnsOfMillisecondsThatLookLikeSeconds() throws NamingException {
        TypoLog log = new TypoLog();
        setDurations("30");
        String[] warnings = {"redeliveryDelay is 30, which means 30 milliseconds", "maxRedeliveryDelay is 30", "patience is 30"};
        log.assertWarnings(warnings);
        for (String healthy : List.of("0", "100", "30000", "20ms", "20s")) {
            setDurations(healthy);
        }
        assertEquals(List.of(200L, 20L, 20_000L), Stream.of("200", "20ms", "20s").map(text -> Milliseconds.parse("", text)).toList());
        log.assertWarnings(warnings);
    }

    @SuppressWarnings("JdkObsolete") // JNDI demands a Hashtable
    private void setDurations(String value) throws NamingException {
        new BeanOptions().setRedeliveryDelay(value);
        new BeanOptions().setMaxRedeliveryDelay(value);
        new LockstepInitialContextFactory().getInitialContext(new Hashtable<>(Map.of(Context.PROVIDER_URL, server + "?patience=" + value)));
    }
}
