package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.JwksServer;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The server starts while its identity provider is down, and accepts any issuer and audience. */
interface IdentityProvider {
    /** What the server answered before it had the provider's keys. */
    record WithoutKeys(Response route, Response unknownRoute, Response ofSecret, Response health) {
    }

    ServerProcess server();

    WithoutKeys withoutKeys();

    /** Calls a server that has never had its keys, lets the provider answer, and waits until the server has fetched them. */
    static WithoutKeys callUntilItIsUp(ServerProcess server, JwksServer provider) {
        TestCaller caller = TestCaller.withToken(server.http(),
            Tokens.key("EdDSA", Tokens.newPair("Ed25519").getPrivate()).with("kid", "k").of(Map.of("role", "admin")));
        WithoutKeys answers = new WithoutKeys(caller.get("/api/v1/dlq"), caller.get("/api/v1/none"),
            TestCaller.with(server.http(), Map.of("role", "admin")).get("/api/v1/dlq"), server.http().get("/health"));
        provider.respond(200, "{\"keys\":[]}");
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> caller.get("/api/v1/dlq").status() == 401);
        return answers;
    }

    @Test
    default void asksForARepetitionUntilItHasKeys() {
        for (Response response : List.of(withoutKeys().route(), withoutKeys().unknownRoute())) {
            assertEquals(503, response.status(), response.text());
            assertEquals("retry", response.json().get("code").asText());
            assertEquals("1", response.header("Retry-After"));
            assertEquals("", response.header("WWW-Authenticate"));
        }
        assertEquals(200, withoutKeys().ofSecret().status());
        assertEquals(200, withoutKeys().health().status());
    }
}
