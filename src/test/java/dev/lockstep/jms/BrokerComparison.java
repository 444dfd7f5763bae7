package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.jms.habits.HabitsServlet;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.function.Executable;

/**
 * Expects the same effects of the application {@code jms.habits} on a server's own broker and on Lockstep. The run on the server's broker
 * shows that the expectations are its own. The server must have the data source and the resources that the constants name.
 */
public record BrokerComparison(Http applications, TestDatabase database) {
    public static final String DATA_SOURCE = "jdbc/habits";
    public static final String FACTORY = "jms/habits/factory";
    /** Its sessions join no transaction. */
    public static final String LOCAL_FACTORY = "jms/habits/local";
    /** Its connections have the client id {@code server-client}. */
    public static final String IDENTIFIED_FACTORY = "jms/habits/identified";
    /** Each has the JNDI name {@code jms/habits/<queue>}. */
    public static final List<String> QUEUES = List.of("inbox", "mapped", "described", "linked");

    private static final String INBOX = "jms/habits/inbox";
    /** Payara keeps its default factory from the first lookup to a restart, so that one is left to {@link MessageDrivenShop}. */
    private static final List<String> JOINING = List.of(FACTORY, "java:app/jms/defined", "java:app/jms/ofBean");
    private static final List<String> LOCAL = List.of(LOCAL_FACTORY, "java:global/jms/habitsLocal");
    private static final Map<String, String> NAMED = Map.of("mappedName", "jms/habits/mapped", "topic", "java:app/jms/news",
        "descriptor", "jms/habits/described", "link", "jms/habits/linked");
    private static final List<String> SERIES = IntStream.range(0, 30).mapToObj(Integer::toString).toList();
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="habits"><jta-data-source>%s</jta-data-source></persistence-unit>
        </persistence>""".formatted(DATA_SOURCE);

    /**
     * Lacks the descriptors of a server. They must let {@code SerialBean} work on one message at a time, and give their queues to
     * {@code DescribedBean} and {@code LinkedBean}, and to the beans with a {@code mappedName} if the server ignores that.
     */
    public static WebArchive archive() {
        return ShrinkWrap.create(WebArchive.class, "habits.war").addPackage(HabitsServlet.class.getPackage())
            .addAsResource(new StringAsset(UNIT), "META-INF/persistence.xml");
    }

    /** The same for a stock WildFly and for the archive. */
    public static WebArchive forWildFly() {
        return archive().addAsWebInfResource("habits/jboss-ejb3.xml", "jboss-ejb3.xml")
            .addAsWebInfResource("habits/jboss-web.xml", "jboss-web.xml");
    }

    /** Must precede the deployment. */
    public void createTable() {
        database.execute("create table public.habit_effect (id bigserial primary key, habit text, body text)");
    }

    /** Call it once after each start of the application. */
    public void assertEffects() {
        List<Executable> checks = new ArrayList<>();
        checks.add(() -> assertStored("startup", "started"));
        for (String factory : JOINING) {
            rollBackAndCommit(factory);
            checks.add(() -> assertStored(factory, "committed"));
        }
        for (String factory : LOCAL) {
            rollBackAndCommit(factory);
            checks.add(() -> assertStored(factory, "committed", "rolled-back"));
        }
        NAMED.forEach((habit, destination) -> {
            send("commit", habit, FACTORY, destination, List.of("found"));
            checks.add(() -> assertStored(habit, "found"));
        });
        send("commit", "timer", FACTORY, "java:app/jms/reminders", List.of("search", "once", "twice"));
        assertEquals(200, applications.get("/habits/remind?text=web").status());
        checks.add(() -> assertStored("timer", "once after", "once before", "once fired", "once set", "search after", "search before",
            "search fired", "search set", "twice after", "twice before", "twice fired", "twice set", "web fired", "web set"));
        send("commit", "order", FACTORY, "java:app/jms/serial", SERIES);
        checks.add(() -> assertEquals(SERIES, database.texts("select body from habit_effect where habit = 'order' order by id"), "order"));
        checks.add(() -> assertEquals("server-client", applications.get("/habits/client?factory=" + IDENTIFIED_FACTORY).text()));
        checks.add(() -> assertEquals("defined-client", applications.get("/habits/client?factory=java:module/jms/identified").text()));

        await().untilAsserted(() -> assertAll(checks));
        database.execute("delete from habit_effect");
    }

    /** Expects that a bean gets what this factory sends in a transaction, but only if that commits. */
    public void assertJoins(String factory) {
        rollBackAndCommit(factory);
        await().untilAsserted(() -> assertStored(factory, "committed"));
    }

    /** The name that the provider behind a connection factory gives itself. */
    public String provider(String factory) {
        Http.Response response = applications.get("/habits/provider?factory=" + factory);
        assertEquals(200, response.status(), response.text());
        return response.text();
    }

    private void rollBackAndCommit(String factory) {
        send("rollback", factory, factory, INBOX, List.of("rolled-back"));
        send("commit", factory, factory, INBOX, List.of("committed"));
    }

    private void send(String end, String habit, String factory, String destination, List<String> texts) {
        Http.Response response = applications.get("/habits/%s?habit=%s&factory=%s&to=%s&text=%s"
            .formatted(end, habit, factory, destination, String.join("&text=", texts)));
        assertEquals(200, response.status(), response.text());
    }

    private void assertStored(String habit, String... bodies) {
        assertEquals(List.of(bodies), database.texts("select body from habit_effect where habit = ? order by body", habit), habit);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60));
    }
}
