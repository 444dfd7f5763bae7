package dev.lockstep.worker.setup;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.worker.BesideArchive;
import dev.lockstep.worker.beside.BesideHandlers;
import java.io.File;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Applications in which nothing of Lockstep runs, because of how they depend on it. Lockstep finds them from outside. */
@ArquillianTest
class WildFlySetupIT extends SetupCase {
    private static final String STRUCTURE = "jboss-deployment-structure.xml";
    private static final String EJB_MODULE = "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'/>";

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "beanless", managed = false, testable = false)
    static WebArchive beanless() {
        return BesideArchive.named("beanless.war").addClass(EchoHandler.class);
    }

    @Deployment(name = "scopeless", managed = false, testable = false)
    static WebArchive scopeless() {
        return BesideArchive.named("scopeless.war").addClasses(BesideHandlers.class, UnscopedHandler.class);
    }

    @Deployment(name = "hidden", managed = false, testable = false)
    static WebArchive hidden() {
        return ShrinkWrap.create(WebArchive.class, "hidden.war").addClasses(BesideHandlers.class, EchoHandler.class)
            .addAsWebInfResource(new File("docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml"))
            .addAsWebInfResource(structure(""), STRUCTURE);
    }

    @Deployment(name = "unexported", managed = false, testable = false)
    static EnterpriseArchive unexported() {
        return ear("unexported.ear", "");
    }

    @Deployment(name = "exported", managed = false, testable = false)
    static EnterpriseArchive exported() {
        return ear("exported.ear", "services='import' export='true'");
    }

    private static EnterpriseArchive ear(String name, String options) {
        return ShrinkWrap.create(EnterpriseArchive.class, name)
            .addAsModule(ShrinkWrap.create(WebArchive.class, "of-" + name.replace(".ear", ".war")).addClass(EchoHandler.class))
            .addAsModule(ShrinkWrap.create(JavaArchive.class, "beans.jar").addClasses(BesideHandlers.class, PairHandler.class)
                .addAsManifestResource(new StringAsset(EJB_MODULE), "ejb-jar.xml"))
            .addAsManifestResource(structure("<module name='deployment.lockstep.war' " + options + "/>"), STRUCTURE);
    }

    private static StringAsset structure(String dependencies) {
        return new StringAsset("<jboss-deployment-structure xmlns='urn:jboss:deployment-structure:1.3'><deployment><dependencies>"
            + dependencies + "</dependencies></deployment></jboss-deployment-structure>");
    }

    @Test
    void logsWhyHandlersDoNotRun() {
        deploy("exported", "beanless", "scopeless", "hidden", "unexported");
        broker.push("echoes", replies, null, Map.of("replyTo", replies));
        assertAll(
            () -> assertEquals(replies, awaitReplies(1).get(0).get("replyTo").textValue()),
            () -> awaitLogged("ERROR", "beanless.war", "EchoHandler", "services=\"import\""),
            () -> awaitLogged("ERROR", "scopeless.war", "UnscopedHandler", "@ApplicationScoped"),
            () -> awaitLogged("ERROR", "hidden.war", STRUCTURE),
            () -> awaitLogged("ERROR", "unexported.ear", "export=\"true\""),
            () -> awaitShown("cannot_start", UnscopedHandler.class.getName()),
            () -> assertEquals(1, running(PairHandler.class)),
            () -> assertFalse(isLogged("ERROR", " exported.ear")));
    }
}
