package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.security.AccessRefusedException.Reason;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.JwksServer;
import dev.lockstep.testing.Tokens;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.jose4j.jwk.HttpsJwks;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys that an identity provider publishes. */
class PublishedKeysTest {
    private static final KeyPair RSA = Tokens.newPair("RSA");
    private static final KeyPair EDWARDS = Tokens.newPair("Ed25519");

    private final JwksServer provider = new JwksServer();
    private final List<Runnable> background = new ArrayList<>();

    @AfterEach
    void close() {
        provider.close();
    }

    @Test
    void findsTheKeyThatATokenNames() throws Exception {
        provider.publish(Map.of("r", RSA.getPublic(), "e", EDWARDS.getPublic()));
        TokenCheck tokens = loaded();

        assertEquals("x", tokens.check(Tokens.key("RS384", RSA.getPrivate()).with("kid", "r").of(Map.of("sub", "x"))).subject());
        assertEquals("y", tokens.check(Tokens.key("EdDSA", EDWARDS.getPrivate()).with("kid", "e").of(Map.of("sub", "y"))).subject());
        assertRefused(Reason.UNKNOWN_KEY_ID, tokens, Tokens.key("RS256", RSA.getPrivate()).with("kid", "z").of(Map.of()));
        assertRefused(Reason.UNKNOWN_KEY_ID, tokens, Tokens.key("RS256", RSA.getPrivate()).with("kid", "e").of(Map.of()));
        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens, Tokens.secret("HS256", "s").with("kid", "r").of(Map.of()));
        assertEquals(1, provider.calls());
    }

    @Test
    void refusesAKnownTokenAsSoonAsItsKeyIsWithdrawn() throws Exception {
        Settings settings = Settings.of(Map.of("JWT_ALGORITHM", "RS256", "JWT_JWKS_URL", provider.url()));
        TokenKeys keys = new TokenKeys(settings, background::add);
        TokenCheck tokens = new TokenCheck(settings, keys);
        String token = Tokens.key("RS256", RSA.getPrivate()).with("kid", "r").of(Map.of("sub", "x"));
        provider.publish(Map.of("r", RSA.getPublic()));
        keys.load();
        assertEquals("x", tokens.check(token).subject());

        provider.publish(Map.of("e", EDWARDS.getPublic()));
        keys.load();

        assertRefused(Reason.UNKNOWN_KEY_ID, tokens, token);
    }

    @Test
    void checksATokenWithoutKeyIdWithEachKeyThatFits() throws Exception {
        KeyPair other = Tokens.newPair("RSA");
        provider.publish(Map.of("1", other.getPublic(), "2", RSA.getPublic(), "3", EDWARDS.getPublic()));
        TokenCheck tokens = loaded();

        assertEquals("x", tokens.check(Tokens.key("RS256", RSA.getPrivate()).of(Map.of("sub", "x"))).subject());
        assertEquals("x", tokens.check(Tokens.key("RS256", other.getPrivate()).of(Map.of("sub", "x"))).subject());
        assertThrows(AccessRefusedException.class, () -> tokens.check(Tokens.key("RS256", Tokens.newPair("RSA").getPrivate()).of(Map.of())));
    }

    @ParameterizedTest
    @CsvSource({"RSA, RS256", "Ed25519, EdDSA"})
    void aConfiguredKeyAndPublishedKeysOfItsTypeWorkSideBySide(String type, String algorithm) throws Exception {
        KeyPair configured = Tokens.newPair(type);
        KeyPair published = Tokens.newPair(type);
        provider.publish(Map.of("p", published.getPublic()));
        Settings settings = Settings.of(Map.of("JWT_ALGORITHM", algorithm, "JWT_JWKS_URL", provider.url(),
            "JWT_PUBLIC_KEY", Tokens.pem(configured.getPublic())));
        TokenKeys keys = new TokenKeys(settings, background::add);
        keys.load();
        TokenCheck tokens = new TokenCheck(settings, keys);

        for (KeyPair pair : List.of(configured, published)) {
            assertEquals("x", tokens.check(Tokens.key(algorithm, pair.getPrivate()).with("kid", "p").of(Map.of("sub", "x"))).subject());
            assertEquals("x", tokens.check(Tokens.key(algorithm, pair.getPrivate()).of(Map.of("sub", "x"))).subject());
        }
        assertEquals("x", tokens.check(Tokens.key(algorithm, configured.getPrivate()).with("kid", "own").of(Map.of("sub", "x"))).subject());
        assertEquals(List.of(), background);
        for (String id : List.of("p", "new")) {
            String token = Tokens.key(algorithm, Tokens.newPair(type).getPrivate()).with("kid", id).of(Map.of());
            assertRefused(Reason.INVALID_SIGNATURE, tokens, token);
        }
        assertEquals(1, background.size());
        if (type.equals("RSA")) {
            assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens, Tokens.key("RS384", configured.getPrivate()).of(Map.of()));
        }
    }

    @Test
    void ignoresKeysThatVerifyNoSignatures() {
        Map<String, Object> forEncryption = new HashMap<>(JwksServer.jwk("enc", RSA.getPublic()));
        forEncryption.put("use", "enc");
        Map<String, Object> secret = Map.of("kty", "oct", "kid", "s", "k", Tokens.base64("secret"));
        Map<String, Object> unknown = Map.of("kty", "quantum", "kid", "q");
        provider.respond(200, Json.write(Map.of("keys", List.of(forEncryption, secret, unknown))));
        TokenCheck tokens = loaded();

        assertRefused(Reason.UNKNOWN_KEY_ID, tokens, Tokens.key("RS256", RSA.getPrivate()).with("kid", "enc").of(Map.of()));
        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens, Tokens.secret("HS256", "secret").with("kid", "s").of(Map.of()));
    }

    /** A key that the forger puts into the header, or its address, must not count. */
    @Test
    void ignoresKeysThatATokenBrings() {
        provider.publish(Map.of("r", RSA.getPublic()));
        KeyPair own = Tokens.newPair("RSA");

        assertRefused(Reason.INVALID_SIGNATURE, loaded(), Tokens.key("RS256", own.getPrivate()).with("kid", "r")
            .with("jwk", JwksServer.jwk("r", own.getPublic())).with("jku", "http://localhost:1/keys").of(Map.of()));
    }

    /** The provider accepts connections and never responds. */
    @Test
    void neverWaitsForTheProviderDuringACall() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Settings settings = Settings.of(Map.of("JWT_ALGORITHM", "auto", "JWT_JWKS_URL", "http://localhost:" + silent.getLocalPort(),
                "JWT_JWKS_TIMEOUT_MS", "60000"));
            TokenCheck tokens = new TokenCheck(settings, new TokenKeys(settings, task -> {
                Thread thread = new Thread(task);
                thread.setDaemon(true);
                thread.start();
            }));

            assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
                for (int i = 0; i < 10; i++) {
                    assertRefused(Reason.KEYS_UNAVAILABLE, tokens,
                        Tokens.key("EdDSA", EDWARDS.getPrivate()).with("kid", "invented-" + i).of(Map.of()));
                }
            });
        }
    }

    @Test
    void fetchesOldKeysWithoutAToken() {
        PublishedKeys fresh = new PublishedKeys(new HttpsJwks(provider.url()), Duration.ofHours(1), background::add);
        fresh.fetch();
        fresh.refresh();
        assertEquals(0, background.size());
        PublishedKeys old = new PublishedKeys(new HttpsJwks(provider.url()), Duration.ZERO, background::add);
        old.fetch();
        old.refresh();
        assertEquals(1, background.size());
    }

    @Test
    void fetchesWithoutATokenUntilItHasKeys() {
        provider.respond(500, "down");
        PublishedKeys keys = new PublishedKeys(new HttpsJwks(provider.url()), Duration.ofHours(1), background::add);
        keys.fetch();

        keys.refresh();
        keys.refresh();
        assertEquals(1, background.size());
        background.get(0).run();

        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
            keys.refresh();
            return background.size() == 2;
        });
    }

    /** The server's executor rejects tasks while the server is suspended. */
    @Test
    void fetchesAlthoughItsExecutorHasRejectedATask() {
        AtomicBoolean rejects = new AtomicBoolean(true);
        PublishedKeys keys = new PublishedKeys(new HttpsJwks(provider.url()), Duration.ZERO, task -> {
            if (rejects.getAndSet(false)) {
                throw new RejectedExecutionException();
            }
            task.run();
        });

        assertThrows(RejectedExecutionException.class, keys::refresh);
        keys.refresh();

        assertEquals(1, provider.calls());
    }

    @Test
    void asksForARepetitionOnlyOfTokensThatNeedTheKeysItHasNeverHad() throws Exception {
        provider.respond(500, "down");
        KeyPair configured = Tokens.newPair("RSA");
        Settings settings = Settings.of(Map.of("JWT_ALGORITHM", "auto", "JWT_JWKS_URL", provider.url(), "JWT_SECRET", TestCaller.SECRET,
            "JWT_PUBLIC_KEY", Tokens.pem(configured.getPublic())));
        TokenKeys keys = new TokenKeys(settings, background::add);
        keys.load();
        TokenCheck tokens = new TokenCheck(settings, keys);
        String ofRsa = Tokens.key("RS256", RSA.getPrivate()).with("kid", "r").of(Map.of("sub", "x"));
        String ofEdwards = Tokens.key("EdDSA", EDWARDS.getPrivate()).with("kid", "e").of(Map.of("sub", "x"));

        assertRefused(Reason.KEYS_UNAVAILABLE, tokens, ofRsa);
        assertRefused(Reason.KEYS_UNAVAILABLE, tokens, ofEdwards);
        assertEquals("x", tokens.check(Tokens.key("RS256", configured.getPrivate()).of(Map.of("sub", "x"))).subject());
        assertEquals("x", tokens.check(TestCaller.token(Map.of("sub", "x"))).subject());
        assertRefused(Reason.INVALID_SIGNATURE, tokens, Tokens.secret("HS256", "wrong").of(Map.of()));
        assertRefused(Reason.BAD_TOKEN_HEADER, tokens, "none");

        provider.respond(200, Json.write(Map.of("keys", List.of(JwksServer.jwk("r", RSA.getPublic())))));
        background.get(0).run();

        assertEquals("x", tokens.check(ofRsa).subject());
        assertRefused(Reason.UNKNOWN_KEY_ID, tokens, ofEdwards);
    }

    @Test
    void fetchesOnceForManyUnknownKeyIds() throws Exception {
        provider.publish(Map.of("old", RSA.getPublic()));
        TokenCheck tokens = loaded();
        provider.publish(Map.of("new", EDWARDS.getPublic()));
        String ofNewKey = Tokens.key("EdDSA", EDWARDS.getPrivate()).with("kid", "new").of(Map.of("sub", "x"));

        for (int i = 0; i < 20; i++) {
            assertRefused(Reason.UNKNOWN_KEY_ID, tokens, ofNewKey);
        }
        assertEquals(1, background.size());
        background.get(0).run();

        assertEquals("x", tokens.check(ofNewKey).subject());
        assertRefused(Reason.UNKNOWN_KEY_ID, tokens, Tokens.key("RS256", RSA.getPrivate()).with("kid", "old").of(Map.of()));
        assertEquals(1, background.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no json", "[]", "{}", "{\"keys\":7}", "null"})
    void keepsItsKeysIfTheProviderFails(String text) throws Exception {
        provider.publish(Map.of("r", RSA.getPublic()));
        TokenCheck tokens = loaded();
        String valid = Tokens.key("RS256", RSA.getPrivate()).with("kid", "r").of(Map.of("sub", "x"));
        provider.respond(text.isEmpty() ? 500 : 200, text);

        assertRefused(Reason.UNKNOWN_KEY_ID, tokens, Tokens.key("RS256", RSA.getPrivate()).with("kid", "z").of(Map.of()));
        background.get(0).run();

        assertTrue(provider.calls() >= 2);
        assertEquals("x", tokens.check(valid).subject());
    }

    private TokenCheck loaded() {
        Executor later = background::add;
        TokenKeys keys = new TokenKeys(settings(provider.url()), later);
        keys.load();
        return new TokenCheck(settings(provider.url()), keys);
    }

    private static Settings settings(String url) {
        return Settings.of(Map.of("JWT_ALGORITHM", "auto", "JWT_JWKS_URL", url));
    }

    private static void assertRefused(Reason reason, TokenCheck tokens, String token) {
        assertEquals(reason, assertThrows(AccessRefusedException.class, () -> tokens.check(token)).reason());
    }
}
