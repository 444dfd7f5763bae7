package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.bench.mdb.JobBean;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.ServerProcess;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Jobs for a deployment of {@link JobBean}. The server starts and stops its delivery. */
record MdbJobs(ServerProcess server, Management management, Http applications, boolean onArtemis) implements Jobs {
    private static final int PER_CALL = 1000;

    private static final String BEAN = """
        <jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
            xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
          <enterprise-beans><message-driven>
            <ejb-name>Job</ejb-name><ejb-class>%s</ejb-class><messaging-type>jakarta.jms.MessageListener</messaging-type>
            <activation-config>%s</activation-config>
          </message-driven></enterprise-beans>
          <assembly-descriptor><r:resource-adapter-binding>
            <ejb-name>Job</ejb-name><r:resource-adapter-name>%s</r:resource-adapter-name>
          </r:resource-adapter-binding></assembly-descriptor>
        </jboss:ejb-jar>""";
    private static final String PROPERTY = """
        <activation-config-property><activation-config-property-name>%s</activation-config-property-name>
        <activation-config-property-value>%s</activation-config-property-value></activation-config-property>""";
    /** With the default, a few of Artemis' sessions would fetch all jobs of a turn. */
    private static final String SMALL_WINDOW = PROPERTY.formatted("consumerWindowSize", 16_384);
    private static final String RESOURCES = """
        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
          <env-entry><env-entry-name>table</env-entry-name><env-entry-type>java.lang.String</env-entry-type>
            <env-entry-value>%s</env-entry-value></env-entry>
          %s
        </web-app>""";
    private static final String REFERENCE = "<resource-ref><res-ref-name>%s</res-ref-name><lookup-name>%s</lookup-name></resource-ref>";
    private static final String OF_ARTEMIS = "jms-queue add --queue-address=%1$s --entries=java:/%1$s";
    private static final String OF_LOCKSTEP = """
        <jms-destination><name>java:/%1$s</name><interface-name>jakarta.jms.Queue</interface-name>
        <resource-adapter>lockstep-jms</resource-adapter><destination-name>%1$s</destination-name></jms-destination>""";

    MdbJobs deploy() {
        String queue = onArtemis ? OF_ARTEMIS : OF_LOCKSTEP;
        String queues = queue.formatted(table()) + "\n" + queue.formatted(next());
        String references = REFERENCE.formatted("database", onArtemis ? "java:/jdbc/xa" : "java:/jdbc/lockstep")
            + REFERENCE.formatted("factory", onArtemis ? "java:/JmsXA" : "java:/jms/lockstep") + REFERENCE.formatted("jobs", "java:/"
            + table()) + REFERENCE.formatted("next", "java:/" + next());
        String properties = PROPERTY.formatted("destinationLookup", "java:/" + table()) + PROPERTY.formatted("destinationType",
            "jakarta.jms.Queue") + PROPERTY.formatted("maxSession", AT_ONCE) + (onArtemis ? SMALL_WINDOW : "");
        Path file = server.log().resolveSibling(table() + ".war");
        ShrinkWrap.create(WebArchive.class).addPackage(JobBean.class.getPackage())
            .setWebXML(new StringAsset(RESOURCES.formatted(table(), references + (onArtemis ? "" : queues))))
            .addAsWebInfResource(new StringAsset(BEAN.formatted(JobBean.class.getName(), properties, onArtemis ? "activemq-ra"
                : "lockstep-jms")), "jboss-ejb3.xml")
            .as(ZipExporter.class).exportTo(file.toFile(), true);
        server.administer(onArtemis ? queues : "", "deploy " + file);
        stop();
        return this;
    }

    @Override
    public String table() {
        return onArtemis ? "mdb_artemis" : "mdb_lockstep";
    }

    private String next() {
        return table() + "_next";
    }

    @Override
    public void add(int jobs) {
        for (int left = jobs; left > 0; left -= PER_CALL) {
            assertEquals(200, applications.get("/" + table() + "/add?text=" + PAYLOAD + "&count=" + Math.min(left, PER_CALL)).status());
        }
    }

    @Override
    public void start() {
        ofBean("start-delivery");
    }

    /** Waits for the last commits first. Artemis' follow-ups are removed, because they would fill the heap that both sides share. */
    @Override
    public void stop() {
        if (onArtemis) {
            Awaitility.await().until(() -> ofQueue(table(), "message-count") == 0);
            management.execute("remove-messages", node -> { }, address(next()));
        }
        ofBean("stop-delivery");
    }

    private void ofBean(String operation) {
        management.execute(operation, node -> { }, "deployment", table() + ".war", "subsystem", "ejb3", "message-driven-bean", "Job");
    }

    private long ofQueue(String queue, String name) {
        return management.execute("read-attribute", node -> node.get("name").set(name), address(queue)).asLong();
    }

    private static String[] address(String queue) {
        return new String[] {"subsystem", "messaging-activemq", "server", "default", "jms-queue", queue};
    }

    @Override
    public long followUps() {
        return onArtemis ? ofQueue(next(), "messages-added") : server.database()
            .number("select sum(p.next_offset) from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?",
            next());
    }
}
