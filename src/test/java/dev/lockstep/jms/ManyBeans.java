package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.lockstep.jms.crowd.CrowdBean;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** An application with thirty beans in their default settings, and six with a short timeout, on a pool of 32 connections. */
public record ManyBeans(Http lockstep, Http applications, TestDatabase database) {
    /** The pool in which all beans have their four connections. */
    public static final int FULL_POOL = 36 * 4 + 3;

    private static final int PLAIN = 30;
    private static final int ALL = 36;
    /** The pool, less the three connections of the rule, and less a quarter. */
    private static final String TURNS = "21";
    private static final int TIMEOUT_SECONDS = 3;
    private static final String PROPERTY = """
        <activation-config-property><activation-config-property-name>%s</activation-config-property-name>
        <activation-config-property-value>%s</activation-config-property-value></activation-config-property>""";

    public static WebArchive archive(String dataSource) {
        return ShrinkWrap.create(WebArchive.class, "crowd.war").addPackage(CrowdBean.class.getPackage())
            .addAsResource(new StringAsset("""
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="crowd"><jta-data-source>%s</jta-data-source></persistence-unit>
                </persistence>""".formatted(dataSource)), "META-INF/persistence.xml")
            .addAsWebInfResource(new StringAsset(IntStream.range(0, ALL).mapToObj(ManyBeans::bean).collect(Collectors.joining("",
                "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'><enterprise-beans>", "</enterprise-beans></ejb-jar>"))),
                "ejb-jar.xml");
    }

    /** Every tenth has a selector, and so polls. */
    private static String bean(int number) {
        return """
            <message-driven><ejb-name>Crowd%d</ejb-name><ejb-class>%s</ejb-class>
            <messaging-type>jakarta.jms.MessageListener</messaging-type><transaction-type>Container</transaction-type>
            <activation-config>%s</activation-config></message-driven>""".formatted(number, CrowdBean.class.getName(),
            PROPERTY.formatted("destination", "crowd" + number)
                + (number % 10 == 1 ? PROPERTY.formatted("messageSelector", "color is null") : "")
                + (number < PLAIN ? "" : PROPERTY.formatted("transactionTimeout", TIMEOUT_SECONDS)));
    }

    /** @param whileBusy runs while all turns are taken, and the last bean waits for one */
    public void assertTakeTurns(Runnable whileBusy) {
        database.execute("create table public.crowd_call (body text, delivery int)");
        try {
            push(0, PLAIN, 8, "hold");
            await().untilAsserted(() -> assertEquals(TURNS, held()));
            push(PLAIN, ALL, 1, "late");

            await().during(Duration.ofSeconds(TIMEOUT_SECONDS + 1)).failFast(() -> assertEquals(TURNS, held()))
                .until(this::servesRequests);
            assertEquals(List.of(), deliveries("late"));
            whileBusy.run();
        } finally {
            applications.get("/crowd/open");
        }
        await().untilAsserted(() -> assertEquals(List.of("240 of 240 at delivery 1"), deliveries("hold")));
        await().untilAsserted(() -> assertEquals(List.of("6 of 6 at delivery 1"), deliveries("late")));
    }

    /** With the cases that need WildFly. */
    public void assertTakeTurns(Management server, int fullPool) throws IOException {
        assertTakeTurns(() -> List.of("stop-delivery", "start-delivery").forEach(operation -> server.execute(operation, request -> { },
            "deployment", "crowd.war", "subsystem", "ejb3", "message-driven-bean", "Crowd" + (ALL - 1))));
        assertFalse(Files.readString(server.log()).contains("CrowdBean does not return"), "a stop waits for no turn");
        assertSaysOnce(server.log(), fullPool);

        // more calls hang than there are turns
        try {
            push(PLAIN, ALL, 4, "hang");
            await().untilAsserted(() -> assertEquals(List.of("24 of 24 at delivery 2"), deliveries("hang")));
        } finally {
            applications.get("/crowd/end");
        }
    }

    private static void assertSaysOnce(Path log, int fullPool) {
        await().untilAsserted(() -> assertLinesMatch(List.of(".*share " + TURNS + " database connections.*POOL_MAX=" + fullPool + "\\b.*"),
            Files.readAllLines(log).stream().filter(line -> line.contains("without maxSession share")).toList()));
    }

    private boolean servesRequests() {
        IntStream.range(0, 16)
            .mapToObj(i -> lockstep.sendAsync("POST", "/api/v1/push", items(List.of(Broker.item("beside", "p" + i, null, i)))))
            .toList().forEach(push -> assertEquals(201, push.join().status()));
        return lockstep.get("/api/v1/pop/queue/beside?autoAck=true").status() == 200;
    }

    /** Every other message has a group. */
    private void push(int fromBean, int toBean, int each, String text) {
        assertEquals(201, lockstep.post("/api/v1/push", items(IntStream.range(fromBean * each, toBean * each)
            .mapToObj(i -> Broker.item("crowd" + i / each, i % 2 == 0 ? null : "group" + i, null, text + i)).toList())).status());
    }

    private static Map<String, Object> items(List<Map<String, Object>> items) {
        return Map.of("items", items);
    }

    private String held() {
        return applications.get("/crowd/held").text();
    }

    private List<String> deliveries(String text) {
        return database.texts("select concat(count(distinct body), ' of ', count(*), ' at delivery ', delivery) from public.crowd_call"
            + " where starts_with(body, ?) group by delivery", text);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60));
    }
}
