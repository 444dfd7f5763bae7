package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.io.File;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** An application beside Lockstep stores entities with its own persistence provider, in one transaction with its steps. */
@ArquillianTest
class CallerEntitiesIT {
    private static final String HIBERNATE = "org.hibernate.jpa.HibernatePersistenceProvider";
    private static final String HIBERNATE_FILES =
        "/WEB-INF/(lib/(antlr4|byte-buddy|classmate|hibernate|jandex|jboss-logging).*|classes/hibernate.properties)";
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="ledger" transaction-type="JTA">%s
            <jta-data-source>jdbc/lockstep</jta-data-source>
            <properties>
              <property name="jakarta.persistence.schema-generation.database.action" value="drop-and-create"/>
            </properties>
          </persistence-unit>
        </persistence>""";

    @ArquillianResource
    private Deployer deployer;
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final Broker broker = Broker.ofTestServer();

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "ledger", managed = false, testable = false)
    static WebArchive ledger() {
        return withUnit("ledger.war", "");
    }

    /** Payara has another provider, so the application brings Hibernate, as Lockstep does there. */
    @Deployment(name = "ledger-hibernate", managed = false, testable = false)
    static WebArchive ledgerWithHibernate() {
        WebArchive lockstep = ShrinkWrap.createFromZipFile(WebArchive.class, new File(System.getProperty("test.war")));
        return withUnit("ledger-hibernate.war", "<provider>" + HIBERNATE + "</provider>")
            .merge(lockstep, Filters.include(HIBERNATE_FILES));
    }

    private static WebArchive withUnit(String name, String provider) {
        return ShrinkWrap.create(WebArchive.class, name).addPackage("dev.lockstep.step.ledger")
            .addAsManifestResource(new StringAsset("Manifest-Version: 1.0\nDependencies: deployment.lockstep.war\n"), "MANIFEST.MF")
            .addAsResource(new StringAsset(UNIT.formatted(provider)), "META-INF/persistence.xml");
    }

    @Test
    void commitOrRollBackWithTheStep() {
        checkTransactionsOf("ledger", System.getProperty("test.server", "").equals("payara") ? "org.eclipse.persistence" : "org.hibernate");
    }

    @Test
    @EnabledIfSystemProperty(named = "test.server", matches = "payara")
    void commitOrRollBackWithTheStepByHibernateOnPayara() {
        checkTransactionsOf("ledger-hibernate", "org.hibernate");
    }

    private void checkTransactionsOf(String application, String provider) {
        deployer.deploy(application);
        try {
            assertTrue(store(application, "commit", 200).startsWith(provider));
            for (String end : List.of("refused", "error", "exception")) {
                store(application, end, 409);
            }
            assertEquals(List.of(application + "-commit"), database.texts("select name from ledgerentry"));
            List<String> pushed = broker.drain("ledger").stream().map(message -> message.get("data").textValue()).toList();
            assertTrue(pushed.contains(application + "-commit"));
            assertFalse(pushed.stream().anyMatch(name -> name.startsWith(application) && !name.endsWith("-commit")), pushed.toString());
        } finally {
            deployer.undeploy(application);
        }
    }

    private static String store(String application, String end, int status) {
        Http.Response response = Http.to(Integer.parseInt(System.getenv("LOCKSTEP_PORT")))
            .post("/" + application + "/entries?end=" + end + "&name=" + application + "-" + end, "");
        assertEquals(status, response.status(), response.text());
        return response.text();
    }
}
