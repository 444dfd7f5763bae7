package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.OpenPorts;
import dev.lockstep.testing.PayaraServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The comparison on a Payara Server that our scripts have set up. Only the profile {@code payara} runs this class. */
@NullMarked
@ArquillianTest
@RunAsClient
class WebApplicationsOnPayara {
    @Deployment(name = "lockstep", testable = false, order = 0)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "shop", testable = false, order = 1)
    static WebArchive shop() {
        return WebApplications.shop();
    }

    @Deployment(name = "guarded", testable = false, order = 1)
    static WebArchive guarded() {
        return WebApplications.guarded();
    }

    @Deployment(name = "office", testable = false, order = 1)
    static WebArchive office() {
        return WebApplications.office();
    }

    @Deployment(name = "failing-row", testable = false, order = 1)
    static WebArchive failingRow() {
        return FailingRow.application();
    }

    @Test
    void errorsQuoteNoFailingRow() throws IOException {
        FailingRow.assertQuoted(false, Visitor.of(Integer.getInteger("test.http.port")));
    }

    @Test
    void theDatabaseOfTimersListensOnlyOnLocalhost() throws IOException {
        PayaraServer server = new PayaraServer();
        String port = server.portOfTimers();

        assertEquals(List.of("tcp loopback " + port),
            OpenPorts.of(Stream.of(server.process())).stream().filter(open -> open.endsWith(" " + port)).toList());
    }

    @Test
    void runsThemAsAStockWildFlyDoes() throws IOException {
        Visitor visitor = Visitor.of(Integer.getInteger("test.http.port"));
        new StockComparison(StockComparison.Server.PAYARA, visitor, Path.of(System.getProperty("test.server.log"))).assertLikeStock();
    }
}
