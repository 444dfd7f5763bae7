package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.duplicates.NotingBean;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Beans with and without {@code Dups-ok-acknowledge}. Each has a queue of its own. */
record DuplicateBeans(Http lockstep, Http applications, TestDatabase database) {
    private static final int MESSAGES = 300;
    private static final String DUPS_OK = "Dups-ok-acknowledge";
    /** A run is as long as its time allows, and a cold server calls a bean slowly. */
    private static final Bean WARM_UP = new Bean(DUPS_OK, "Bean", 2, true);
    private static final int WARM_UP_ROUNDS = 6;
    private static final List<Bean> BEANS = List.of(new Bean(DUPS_OK, "Bean", 4, true), new Bean(DUPS_OK, "Bean", 1, true),
        new Bean(DUPS_OK, "Bean", 1, false), new Bean(DUPS_OK, "Container", 4, true), new Bean("Auto-acknowledge", "Bean", 4, true));

    private record Bean(String acknowledgeMode, String transactions, int sessions, boolean hasGroup) {
        String queue() {
            return String.join("-", acknowledgeMode, transactions, String.valueOf(sessions), hasGroup ? "group" : "plain");
        }

        String declaration() {
            String properties = Map.of("destination", queue(), "acknowledgeMode", acknowledgeMode, "maxSession", sessions,
                "redeliveryDelay", 50).entrySet().stream().map(one -> """
                    <activation-config-property><activation-config-property-name>%s</activation-config-property-name>
                    <activation-config-property-value>%s</activation-config-property-value></activation-config-property>"""
                    .formatted(one.getKey(), one.getValue())).collect(Collectors.joining());
            return """
                <message-driven><ejb-name>%s</ejb-name><ejb-class>%s</ejb-class>
                <messaging-type>jakarta.jms.MessageListener</messaging-type><transaction-type>%s</transaction-type>
                <activation-config>%s</activation-config></message-driven>"""
                .formatted(queue(), NotingBean.class.getName(), transactions, properties);
        }
    }

    static WebArchive archive() {
        Stream<Bean> all = Stream.concat(Stream.of(WARM_UP), BEANS.stream());
        return ShrinkWrap.create(WebArchive.class, "duplicates.war").addPackage(NotingBean.class.getPackage())
            .addAsWebInfResource(new StringAsset(all.map(Bean::declaration).collect(Collectors.joining("",
                "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'><enterprise-beans>", "</enterprise-beans></ejb-jar>"))),
                "ejb-jar.xml");
    }

    /** All keep the order, and count only the delivery that fails. */
    void assertOnlyTheyShareAcks() {
        IntStream.rangeClosed(1, WARM_UP_ROUNDS).forEach(round -> pushAndAwait(WARM_UP, round * MESSAGES));
        BEANS.forEach(this::assertHandles);
    }

    private void pushAndAwait(Bean bean, int total) {
        assertEquals(201, new Broker(lockstep).push(IntStream.range(0, MESSAGES)
            .mapToObj(i -> Broker.item(bean.queue(), bean.hasGroup() ? "a" : null, null, i)).toList()).status());
        MessagingCase.await().untilAsserted(() -> assertEquals(total, ofCursor(bean, "c.committed + 1"), bean.queue()));
    }

    private void assertHandles(Bean bean) {
        String expected = IntStream.range(0, MESSAGES).boxed()
            .flatMap(i -> i == NotingBean.FAILING ? Stream.of(i + ":1", i + ":2") : Stream.of(i + ":1")).toList().toString();

        pushAndAwait(bean, MESSAGES);

        MessagingCase.await().untilAsserted(() ->
            assertEquals(expected, applications.get("/duplicates/deliveries?queue=" + bean.queue()).text(), bean.queue()));
        if (bean.hasGroup()) {
            long writes = ofCursor(bean, "c.changes");
            boolean sharesAcks = bean.acknowledgeMode().equals(DUPS_OK) && bean.transactions().equals("Bean");
            assertTrue(sharesAcks ? writes < MESSAGES / 2 : writes >= MESSAGES, bean.queue() + " has " + writes + " writes");
        }
    }

    private long ofCursor(Bean bean, String value) {
        return database.number("select coalesce(max(" + value + "), 0) from lockstep.cursor c"
            + " join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id where q.name = ?",
            bean.queue());
    }
}
