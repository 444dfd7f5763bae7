package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.consumer.job.Job;
import dev.lockstep.consumer.server.Basket;
import dev.lockstep.consumer.server.ContractHandlers;
import dev.lockstep.consumer.server.ContractServlet;
import dev.lockstep.consumer.server.ServerJobs;
import dev.lockstep.consumer.server.Transfers;
import dev.lockstep.consumer.server.TransfersBean;
import dev.lockstep.testing.Http;
import dev.lockstep.worker.BesideArchive;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** A consumer in an application beside Lockstep. Each variant has a fixed queue. */
abstract class DeployedDriver implements Driver {
    static final String WAR = "consumers.war";
    static final Variant IN_TRANSACTION = Variant.of(Trait.TRANSACTIONAL, Trait.CALLBACKS);
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="consumers"><jta-data-source>jdbc/lockstep</jta-data-source></persistence-unit>
        </persistence>""";

    final Http application;
    private final String prefix;

    DeployedDriver(String prefix, Http application) {
        this.prefix = prefix;
        this.application = application;
    }

    static WebArchive archive() {
        return BesideArchive.named(WAR).addPackage(Job.class.getPackage())
            .addClasses(ServerJobs.class, Basket.class, ContractHandlers.class, ContractServlet.class, Transfers.class, TransfersBean.class)
            .addAsResource(new StringAsset(UNIT), "META-INF/persistence.xml");
    }

    String name(Variant variant) {
        String access = variant.has(Trait.JPA) ? "-jpa" : "-jdbc";
        return prefix + (variant.has(Trait.LISTS) ? "-lists" : "") + (variant.has(Trait.TRANSACTIONAL) ? access : "-regular")
            + (variant.has(Trait.MAX_IN_FLIGHT) ? "-batch" : "") + (variant.has(Trait.TIMEOUT) ? "-timed" : "")
            + (variant.has(Trait.MESSAGES_PER_ACK) ? "-runs" : "") + (variant.has(Trait.ORDERED) ? "-ordered" : "-work");
    }

    /** Creates the queue anew. The server does not prefetch if it has {@code maxDeliveries}. */
    @Override
    public String queue(Variant variant) {
        assertEquals(List.of(variant), variants().stream().filter(other -> name(other).equals(name(variant))).toList(),
            "variants run side by side, so each needs a queue of its own");
        Http lockstep = Http.to(server().getPort());
        lockstep.delete(server().getPath() + "/api/v1/resources/queues/" + name(variant));
        assertEquals(200, lockstep.post(server().getPath() + "/api/v1/configure",
            Map.of("queue", name(variant), "options", Map.of("maxDeliveries", variant.has(Trait.PREFETCH) ? 0 : 100))).status());
        return name(variant);
    }

    @Override
    public String group(Variant variant) {
        return "";
    }

    @Override
    public String journal(String run, String command) {
        Http.Response response = application.get("/consumers/journal?run=" + run + "&command=" + command);
        assertEquals(200, response.status(), response::text);
        return response.text();
    }
}
