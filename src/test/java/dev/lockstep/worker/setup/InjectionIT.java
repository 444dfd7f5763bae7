package dev.lockstep.worker.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application beside Lockstep can inject it. An application with its own beans of that type is not affected. */
@ArquillianTest
class InjectionIT extends SetupCase {
    private static final String STRUCTURE = """
        <jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3"><deployment><dependencies>
          <module name="deployment.lockstep.war" services="import" export="true"/>
        </dependencies></deployment></jboss-deployment-structure>""";

    private final Http applications = Http.to(Integer.getInteger("test.http.port"));

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "injecting", managed = false, testable = false)
    static WebArchive injecting() {
        return war("injecting", Injections.Sender.class, Injections.Cart.class);
    }

    @Deployment(name = "producer", managed = false, testable = false)
    static WebArchive producer() {
        return war("producer", Injections.User.class, Injections.Producer.class);
    }

    @Deployment(name = "fake", managed = false, testable = false)
    static WebArchive fake() {
        return war("fake", Injections.User.class, Injections.Fake.class);
    }

    @Deployment(name = "extension", managed = false, testable = false)
    static WebArchive extension() {
        return war("extension", Injections.User.class, Injections.OwnExtension.class).addAsResource(
            new StringAsset(Injections.OwnExtension.class.getName()), "META-INF/services/jakarta.enterprise.inject.spi.Extension");
    }

    @Deployment(name = "qualified", managed = false, testable = false)
    static WebArchive qualified() {
        return war("qualified", Injections.QualifiedProducer.class);
    }

    @Deployment(name = "asking", managed = false, testable = false)
    static WebArchive asking() {
        return war("asking", Injections.Asker.class);
    }

    @Deployment(name = "mixed", managed = false, testable = false)
    static WebArchive mixed() {
        return war("mixed", Injections.User.class, Injections.Asker.class, Injections.QualifiedProducer.class,
            Injections.DisabledFake.class);
    }

    @Deployment(name = "senders", managed = false, testable = false)
    static EnterpriseArchive senders() {
        return ear("senders.ear", Injections.war("left.war", Injections.Sender.class, Injections.Cart.class),
            Injections.war("right.war", Injections.Sender.class, Injections.User.class));
    }

    @Deployment(name = "unequal", managed = false, testable = false)
    static EnterpriseArchive unequal() {
        return ear("unequal.ear", Injections.war("bare.war", Injections.DisabledFake.class),
            Injections.war("producing.war", Injections.User.class, Injections.Producer.class));
    }

    private static WebArchive war(String name, Class<?>... parts) {
        return Injections.war(name + ".war", parts).addAsWebInfResource(new StringAsset(STRUCTURE), "jboss-deployment-structure.xml");
    }

    private static EnterpriseArchive ear(String name, WebArchive... modules) {
        return ShrinkWrap.create(EnterpriseArchive.class, name).addAsModules(modules)
            .addAsManifestResource(new StringAsset(STRUCTURE), "jboss-deployment-structure.xml");
    }

    @Test
    void theInjectedLockstepJoinsTheTransaction() {
        deploy("injecting");
        assertEquals("applied", push("injecting", "undone&undo=true"));
        assertEquals("applied", push("injecting", "kept"));
        assertEquals("DUPLICATE, rollback only", push("injecting", "kept"));
        assertEquals(List.of("kept"), awaitReplies(1).stream().map(JsonNode::textValue).toList());
    }

    @ParameterizedTest
    @CsvSource({"producer, Producer", "fake, Fake", "extension, OwnExtension", "qualified, QualifiedProducer", "asking, ''"})
    void anApplicationWithItsOwnArrangementGetsNoBean(String application, String beans) {
        deploy(application);
        assertEquals(beans, applications.get("/" + application + "/beans").text());
    }

    @Test
    void aPlainInjectionGetsTheBeanBesideQualifiedAndDisabledOnes() {
        deploy("mixed");
        assertEquals("LockstepInjection QualifiedProducer", applications.get("/mixed/beans").text());
    }

    @Test
    void eachWarOfAnEarGetsTheBean() {
        deploy("senders");
        assertEquals(List.of("applied", "applied"), List.of(push("left", "left"), push("right", "right")));
        assertEquals(List.of("left", "right"), awaitReplies(2).stream().map(JsonNode::textValue).toList());
    }

    @Test
    void aWarOfAnEarKeepsItsOwnBean() {
        deploy("unequal");
        assertEquals("Producer", applications.get("/producing/beans").text());
    }

    private String push(String application, String id) {
        return applications.get("/" + application + "/push?queue=" + replies + "&id=" + id).text();
    }
}
