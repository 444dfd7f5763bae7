package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.jms.bulky.BulkyBean;
import dev.lockstep.testing.BeanDeployment;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node of 512 MB with six beans in their default settings on one topic. */
@Tag("release")
class LargeTopicIT {
    private static final int LENGTH = 20_000_000;
    private static final String PROPERTY = """
        <activation-config-property><activation-config-property-name>%s</activation-config-property-name>
        <activation-config-property-value>%s</activation-config-property-value></activation-config-property>""";

    @Test
    void handlesFourMessagesOf20MegabytesThatWaitTogether() {
        try (ServerProcess node = new BeanDeployment(archive()).into(ServerProcess.named("large-topic")).withHeap("512m").start()) {
            TestDatabase database = node.database();
            database.execute("create table public.bulky_call (length int, delivery int)");
            Awaitility.await().atMost(Duration.ofMinutes(2))
                .until(() -> database.text("select count(*) from lockstep.consumer_group").equals("6"));
            pauseDeliveries(node, true);
            for (int i = 0; i < 4; i++) {
                assertEquals(201, new Broker(node.http()).push("topic.news", null, null, "x".repeat(LENGTH)).status());
            }
            pauseDeliveries(node, false);

            Awaitility.await().atMost(Duration.ofMinutes(2))
                .failFast(() -> assertFalse(Files.readString(node.log()).contains("OutOfMemoryError"), "the heap is full"))
                .untilAsserted(() -> assertEquals(List.of("24 of " + LENGTH + " at delivery 1"), database.texts(
                    "select concat(count(*), ' of ', length, ' at delivery ', delivery) from public.bulky_call"
                        + " group by length, delivery")));
        }
    }

    private static void pauseDeliveries(ServerProcess node, boolean isPaused) {
        assertEquals(200, node.http().post("/api/v1/system/maintenance/pop", Map.of("enabled", isPaused)).status());
    }

    private static WebArchive archive() {
        return ShrinkWrap.create(WebArchive.class, "bulky.war").addClass(BulkyBean.class)
            .addAsWebInfResource(new StringAsset(IntStream.range(0, 6).mapToObj(LargeTopicIT::bean).collect(Collectors.joining("",
                "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'><enterprise-beans>", "</enterprise-beans></ejb-jar>"))),
                "ejb-jar.xml");
    }

    private static String bean(int number) {
        return """
            <message-driven><ejb-name>Bulky%d</ejb-name><ejb-class>%s</ejb-class>
            <messaging-type>jakarta.jms.MessageListener</messaging-type><transaction-type>Container</transaction-type>
            <activation-config>%s</activation-config></message-driven>""".formatted(number, BulkyBean.class.getName(),
            PROPERTY.formatted("destination", "news") + PROPERTY.formatted("destinationType", "jakarta.jms.Topic"));
    }
}
