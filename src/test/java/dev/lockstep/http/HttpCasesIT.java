package dev.lockstep.http;

import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import java.io.IOException;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.TestFactory;

/** Runs every case of {@code src/test/resources/http-cases} against the server. */
@ArquillianTest
@RunAsClient
class HttpCasesIT {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @TestFactory
    List<DynamicContainer> cases() throws IOException {
        return HttpCases.against(Http.ofTestServer());
    }
}
