package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Management;
import dev.lockstep.testing.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What {@code DistributionIT} leaves out of the protection of applications: a restart, further hosts, and further kinds of protection. */
@NullMarked
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class HostBeforeRelease {
    private static final ServerProcess SERVER = ServerProcess.named("host").withHeap("1g")
        .with("LOCKSTEP_APPLICATION_MAX_JSON_BYTES", "12000000");
    private static final Visitor VISITOR = Visitor.of(SERVER.httpPort());

    @BeforeAll
    static void start(@TempDir Path folder) {
        SERVER.deploying(WebApplications.write(WebApplications.shop(), folder)).start();
    }

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    @Test
    @Order(1)
    void theRulesOfTheHostHoldAlsoAfterARestart() throws IOException {
        try (Management management = Management.of(SERVER.managementPort())) {
            HostRules.add(management, "lockstep", "lockstep");
        }
        HostRules.assertHold(VISITOR);
        SERVER.stop();
        SERVER.start();
        HostRules.assertHold(VISITOR);
    }

    @Test
    @Order(2)
    void aFilterGuardsALocationAndLockstepItself(@TempDir Path files) throws IOException {
        Files.writeString(Files.createDirectories(files.resolve("staff")).resolve("pay.txt"), "secret");
        Files.writeString(files.resolve("open.txt"), "open");
        String host = "/subsystem=undertow/server=lockstep/host=lockstep";
        SERVER.administer("/subsystem=undertow/configuration=handler/file=files:add(path=\"" + files + "\")",
            host + "/location=\\/files:add(handler=files)", "/subsystem=undertow/configuration=filter/expression-filter=staff:add("
                + "expression=\"path-prefix('/files/staff', '/api/v1/system') -> response-code(403)\")", host + "/filter-ref=staff:add");

        assertEquals("200 open", VISITOR.get("/files/a/%2e%2e/open.txt"));
        assertEquals("403", VISITOR.get("/files/a/%2e%2e/staff/pay.txt"));
        assertEquals("403", VISITOR.get("/files/%73taff/pay.txt"));
        assertEquals("403", VISITOR.get("/api/v1/%73ystem/maintenance"));
        assertEquals("404", VISITOR.get("/api/v1/a/%2e%2e/system/maintenance"));
        assertEquals("204", VISITOR.get("/api/v1/pop/queue/%2E%2E"));
    }

    @Test
    @Order(3)
    void aHostThatIsAddedLaterDecodesToo(@TempDir Path folder) throws IOException {
        Path war = WebApplications.write(WebApplications.war("branch").merge(WebApplications.shop()).add(new StringAsset(
            "<jboss-web><virtual-host>branch</virtual-host></jboss-web>"), "WEB-INF/jboss-web.xml"), folder);
        SERVER.administer("/subsystem=undertow/server=lockstep/host=branch:add(alias=[localhost], default-web-module=nothing.war)",
            "deploy " + war);
        try {
            assertEquals("403", VISITOR.get("/%62ranch/echo/%61dmin/users"));
            assertEquals("200 /echo null {q=[a@b]}", VISITOR.get("/branch/echo?q=a%40b"));
        } finally {
            SERVER.administer("undeploy branch.war",
                "/subsystem=undertow/server=lockstep/host=branch:remove{allow-resource-service-restart=true}");
        }
    }

    @Test
    @Order(4)
    void anApplicationThatWouldBeOpenIsNotDeployed() throws IOException {
        try (Management management = Management.of(SERVER.managementPort())) {
            IgnoredProtection applications = new IgnoredProtection(management, VISITOR);
            assertAll(applications::assertFailsTheDeployment, applications::assertKnowsOtherKinds);
        }
    }

    @Test
    @Order(5)
    void hugeJsonDoesNotEndTheNode() {
        new StockComparison(StockComparison.Server.ARCHIVE, VISITOR, SERVER.log()).assertLimitsJson(12_000_000);
        assertEquals(200, SERVER.http().get("/health").status());
    }

    @Test
    @Order(6)
    void theCommandOfTheManualTurnsTheErrorsAboutFailedBeansOff() throws IOException {
        long before = errorsAfterAFailedBean();
        assertEquals(before + 1, errorsAfterAFailedBean());

        SERVER.administer(Files.readAllLines(Path.of("docs/troubleshooting.md")).stream().filter(line -> line.startsWith("/subsystem=ejb3"))
            .findFirst().orElseThrow());

        assertEquals(before + 1, errorsAfterAFailedBean());
    }

    private static long errorsAfterAFailedBean() throws IOException {
        assertEquals("204", VISITOR.get("/shop/api/fail/caught"));
        return Files.readAllLines(SERVER.log(), StandardCharsets.ISO_8859_1).stream().filter(line -> line.contains("WFLYEJB0034")).count();
    }
}
