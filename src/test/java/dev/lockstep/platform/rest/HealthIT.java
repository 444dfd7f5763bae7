package dev.lockstep.platform.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.BuildVersion;
import dev.lockstep.platform.database.DatabaseProbe;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import jakarta.inject.Inject;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

@ArquillianTest
class HealthIT {

    @Inject
    private DatabaseProbe database;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with(HealthIT.class);
    }

    @Test
    void theProbeReachesTheDatabase() {
        Awaitility.await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(database::answers);
    }

    @Test
    @RunAsClient
    void healthIsAtTheRoot() {
        Http.Response response = Http.ofTestServer().awaitHealthy("/health");

        assertEquals("healthy", response.json().get("status").asText());
        assertEquals("lockstep", response.json().get("engine").asText());
        assertEquals(BuildVersion.commit(), response.json().get("commit").asText());
    }

    @Test
    @RunAsClient
    void readinessIsOnTheManagementPort() {
        Http management = Http.to(Integer.getInteger("test.management.port"));

        assertEquals(200, management.get("/health/live").status());
        assertTrue(management.get("/health/ready").text().contains("\"database\""));
    }
}
