package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.host.app.ReportResource;
import dev.lockstep.host.app.Servlets;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's servlets, resources and constraints, packed into Lockstep's WAR. */
@NullMarked
@Tag("release")
class OverlayBeforeRelease {
    private static final ServerProcess SERVER = ServerProcess.named("overlay");
    private static final Visitor VISITOR = Visitor.of(SERVER.httpPort());

    @BeforeAll
    static void start(@TempDir Path folder) {
        JavaArchive constraints = ShrinkWrap.create(JavaArchive.class, "constraints.jar").addAsManifestResource(new StringAsset("""
            <web-fragment xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <security-constraint>
                <web-resource-collection>
                  <web-resource-name>closed to everybody</web-resource-name>
                  <url-pattern>/echo/admin/*</url-pattern>
                  <url-pattern>/reports/admin/*</url-pattern>
                  <url-pattern>/reports/geh&#228;lter</url-pattern>
                  <url-pattern>/api/v1/pop/queue/payroll</url-pattern>
                </web-resource-collection>
                <auth-constraint/>
              </security-constraint>
            </web-fragment>"""), "web-fragment.xml");
        SERVER.running(WebApplications.write(
            LockstepArchive.plain().addClasses(Servlets.class, ReportResource.class).addAsLibrary(constraints), folder)).start();
    }

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/echo/admin/users", "/echo/%61dmin/users", "/%65cho/admin/users", "/echo/x/%2e%2e/admin/users",
        "/echo//%61dmin/users", "/x/../echo/%61dmin/users", "/reports/geh%C3%A4lter", "/reports/geh%c3%a4lter;v=1",
        "/reports/geh\303\244lter", "http://localhost/reports/geh%C3%A4lter", "/reports/%61dmin/users", "/reports/%61dmin/%2e%2e",
        "/api/v1/pop/queue/p%61yroll"})
    void noSpellingPassesAConstraint(String target) throws IOException {
        assertEquals("403", VISITOR.get(target));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
        /echo?q=ada%40example.org => /echo null {q=[ada@example.org]}
        /echo?q=a+b => /echo null {q=[a b]}
        /%65cho/a+b%20c%2540 => /echo /a+b c%40 {}
        /echo/a/%2e%2e/b => /echo /b {}
        /sent/a%20b?q=a%40b+c => /sent/a%20b q=a%40b+c
        /dispatch/forward => /echo /a b%40 {q=[x@y z], r=[%40]}
        /dispatch/async?q=%2541 => /echo /a b%40 {q=[x@y z, %41], r=[%40]}
        /dispatch/named/%2540?q=%2541 => /dispatch /named/%40 {q=[%41]}
        /reports/gr%C3%B6%C3%9Fe%2540?q=a%40b+%2540 => größe%40 a@b %40
        """)
    void pathsAndParametersAreDecodedOnce(String target, String answer) throws IOException {
        assertEquals("200 " + answer, VISITOR.get(target));
    }

    @ParameterizedTest
    @CsvSource({"größe, gr%C3%B6%C3%9Fe", "100%, 100%25", "%40, %2540", "a/b, a%2Fb", "a|b, a|b", "a;b, a;b", "a+b, a+b", ".., %2E%2E"})
    void lockstepsRoutesKeepTheirNames(String partition, String sent) throws IOException {
        new Broker(SERVER.http()).push("names", partition, "t", "found");

        String answer = VISITOR.get("/api/v1/pop/queue/names/partition/" + sent);
        assertTrue(answer.startsWith("200 ") && answer.contains("\"partition\":\"" + partition + "\""), answer);
    }
}
