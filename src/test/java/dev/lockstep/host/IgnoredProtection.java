package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.host.app.Api;
import dev.lockstep.host.app.ClerkMechanism;
import dev.lockstep.host.app.Guards;
import dev.lockstep.host.app.Payroll;
import dev.lockstep.testing.Management;
import java.io.IOException;
import java.util.Map;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Applications whose protection WildFly would ignore, and some that look like them. */
@NullMarked
public final class IgnoredProtection {
    private static final String NO_DOMAIN = "open to everybody: this server lacks its security domain corporate. Remove security-domain";
    private static final String GUARDED = "/api/admin/users";

    private final Management management;
    private final Visitor visitor;

    public IgnoredProtection(Management management, Visitor visitor) {
        this.management = management;
        this.visitor = visitor;
    }

    /** With a constraint, and a domain that no server has. */
    public static WebArchive withoutItsDomain() {
        return inDomain(constrained("constrained"), "corporate");
    }

    /** On the archive. */
    public void assertFailsTheDeployment() {
        assertAll(
            () -> assertRefused(NO_DOMAIN, withoutItsDomain()),
            () -> assertRefused(NO_DOMAIN, inDomain(guarded("mechanism"), "corporate")),
            () -> assertRefused("its own Soteria does not start", ordered(WebApplications.withSoteria(guarded("ordered")), "")),
            () -> assertAnswers("200 open", "/", inDomain(WebApplications.page("public", "open"), "corporate")),
            () -> assertAnswers("401", "/payroll", inDomain(WebApplications.war("virtual").merge(WebApplications.tokens()), "corporate")));
    }

    /** On the archive. */
    public void assertEnforcesTheRolesOfResources() throws IOException {
        deploy(payroll("payroll").addClass(ClerkMechanism.class));
        assertAll(Map.of("", "403", "?role=guest", "403", "?role=clerk", "200", "/closed?role=clerk", "403", "/open", "200").entrySet()
            .stream().map(call -> () -> assertEquals(call.getValue(), visitor.get("/payroll/api/payroll" + call.getKey()).substring(0, 3),
                call.getKey())));
        remove("payroll.war");
        assertAnswers("403", "/api/payroll", payroll("no-login"));
        assertAnswers("200 secret", "/api/payroll", payroll("own-filter").setWebXML(new StringAsset("""
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0"><context-param>
              <param-name>resteasy.role.based.security</param-name><param-value>false</param-value>
            </context-param></web-app>""")));
    }

    private static WebArchive payroll(String name) {
        return WebApplications.war(name).addClasses(Api.class, Payroll.class);
    }

    /** The same for further kinds of protection, and further healthy applications. */
    void assertKnowsOtherKinds() {
        assertAll(
            () -> assertRefused(NO_DOMAIN, inDomain(WebApplications.war("annotated").addClass(Guards.Annotated.class), "corporate")),
            () -> assertRefused(NO_DOMAIN, inDomain(
                WebApplications.war("programmed").addClasses(Guards.Programmed.class, Guards.Staff.class), "corporate")),
            () -> assertRefused(NO_DOMAIN, inDomain(WebApplications.module(), "corporate")),
            () -> assertRefused(NO_DOMAIN, ShrinkWrap.create(EnterpriseArchive.class, "company.ear").addAsModule(constrained("part"))
                .addAsManifestResource(new StringAsset("<jboss-app xmlns='http://www.jboss.com/xml/ns/javaee' version='7.0'>"
                    + "<security-domain>corporate</security-domain></jboss-app>"), "jboss-app.xml")),
            () -> assertAnswers("403", GUARDED, inDomain(constrained("known"), "other")),
            () -> assertAnswers("401", GUARDED, ordered(guarded("servers"), "")),
            () -> assertAnswers("401", GUARDED, ordered(WebApplications.withSoteria(guarded("others")), "<others/>")),
            () -> assertAnswers("200 open", "/", ordered(WebApplications.withSoteria(WebApplications.page("unused", "open")), "")));
    }

    private void assertRefused(String why, Archive<?> application) {
        String failure = assertThrows(AssertionError.class, () -> deploy(application), application.getName()).getMessage();
        assertTrue(failure.contains(why), failure);
    }

    private void assertAnswers(String expected, String path, WebArchive application) throws IOException {
        deploy(application);
        assertEquals(expected, visitor.get("/" + application.getName().replace(".war", "") + path), application.getName());
        remove(application.getName());
    }

    private void remove(String name) {
        management.execute("undeploy", request -> { }, "deployment", name);
        management.execute("remove", request -> { }, "deployment", name);
    }

    private void deploy(Archive<?> application) throws IOException {
        byte[] content = application.as(ZipExporter.class).exportAsInputStream().readAllBytes();
        management.execute("add", request -> {
            request.get("content").add().get("bytes").set(content);
            request.get("enabled").set(true);
        }, "deployment", application.getName());
    }

    private static WebArchive constrained(String name) {
        return WebApplications.war(name).addClass(Api.class).setWebXML("web-applications/web.xml");
    }

    private static WebArchive guarded(String name) {
        return WebApplications.war(name).merge(WebApplications.guarded());
    }

    private static WebArchive inDomain(WebArchive application, String domain) {
        return application.addAsWebInfResource(new StringAsset("<jboss-web><security-domain>" + domain + "</security-domain></jboss-web>"),
            "jboss-web.xml");
    }

    private static WebArchive ordered(WebArchive application, String ordering) {
        return application.setWebXML(new StringAsset("<web-app xmlns='https://jakarta.ee/xml/ns/jakartaee' version='6.0'>"
            + "<absolute-ordering>" + ordering + "</absolute-ordering></web-app>"));
    }
}
