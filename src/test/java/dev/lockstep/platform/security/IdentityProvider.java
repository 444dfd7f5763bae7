package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.console.Browser;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.JwksServer;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.Tokens;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.openqa.selenium.Keys;

/** The server starts while its identity provider is down, and has neither an issuer nor an audience. */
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

    @Test
    default void warnsOfTokensThatAreMeantForOthers() throws IOException {
        TestCaller admin = TestCaller.with(server().http(), Map.of("role", "admin"));

        List<JsonNode> items = admin.get("/api/v1/attention").json().findParents("kind").stream()
            .filter(item -> item.get("kind").asText().equals("foreign_tokens")).toList();

        assertEquals(List.of("notice"), items.stream().map(item -> item.get("severity").asText()).toList());
        String message = items.get(0).get("message").asText();
        assertTrue(message.contains("JWT_ISSUER and JWT_AUDIENCE"), message);
        assertEquals(1, Files.readAllLines(server().log()).stream().filter(line -> line.contains(message)).count());
        assertFalse(admin.of(UUID.randomUUID()).get("/api/v1/attention").text().contains("foreign_tokens"));
    }

    @Test
    @EnabledIf(value = "dev.lockstep.console.Browser#isWanted", disabledReason = "there is no chromium or no chromedriver on the PATH")
    default void theConsoleShowsThatWarning() {
        try (Browser browser = Browser.start(server().httpPort())) {
            browser.wide("light");
            browser.open("#/");
            browser.await("#token").sendKeys(TestCaller.token(Map.of("role", "admin")), Keys.ENTER);
            browser.awaitText(".foot", "admin");
            browser.open("#/?all=1");
            browser.awaitText(".attention", "Tokens not restricted");
            browser.picture("foreign-tokens");
            browser.wide("dark");
            browser.picture("foreign-tokens-dark");
            browser.phone("light");
            browser.picture("foreign-tokens-phone");
            assertEquals(0, browser.overflow());
        }
    }
}
