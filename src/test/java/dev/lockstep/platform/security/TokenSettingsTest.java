package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.testing.Tokens;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings for tokens that stop a start, and those beside them that do not. */
class TokenSettingsTest {
    private static final String URL = "http://localhost/keys";
    private static final String PAYARA = "com.sun.aas.instanceRoot";
    private static final String COMMENT = "# the output of openssl rand -hex 32, and never this comment";

    @ParameterizedTest
    @ValueSource(strings = {"JWT_SECRET", "JWT_PUBLIC_KEY", "JWT_JWKS_URL"})
    void aKeyNeedsTheChoice(String key) {
        assertRefused(key + " is set, but JWT_ENABLED is not", key, "hush");
        assertRefused("Set JWT_ENABLED=true", "LOCKSTEP_" + key, "hush", "JWT_ENABLED", "");
        assertStarts(false, key, "hush", "JWT_ENABLED", "false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "[::]", "192.0.2.7", "2001:db8::5"})
    void anAddressBeyondLoopbackNeedsTheChoice(String address) {
        assertRefused("listens on " + address + ", but JWT_ENABLED is not set", "LOCKSTEP_BIND_ADDRESS", address);
        assertRefused("JWT_ENABLED=false", "QUEEN_BIND_ADDR", address);
        assertStarts(false, "LOCKSTEP_BIND_ADDRESS", address, "JWT_ENABLED", "false");
        assertStarts(true, "LOCKSTEP_BIND_ADDRESS", address, "LOCKSTEP_JWT_ENABLED", "true", "JWT_SECRET", Tokens.SECRET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1", "127.0.0.2", "localhost", "::1", "[::1]", "0:0:0:0:0:0:0:1"})
    void loopbackNeedsNothing(String address) {
        assertStarts(false, "LOCKSTEP_BIND_ADDRESS", address);
    }

    @Test
    void payaraNeedsTheChoiceBecauseItIgnoresTheAddress() {
        System.setProperty(PAYARA, "domain1");
        try {
            assertRefused("Payara", "LOCKSTEP_BIND_ADDRESS", "127.0.0.1");
            assertStarts(false, "JWT_ENABLED", "false");
        } finally {
            System.clearProperty(PAYARA);
        }
    }

    @ParameterizedTest
    @CsvSource({"RS256, '', '', JWT_ISSUER and JWT_AUDIENCE", "auto, i, '', JWT_AUDIENCE", "auto, '', *, JWT_ISSUER"})
    void aProviderNeedsIssuerAndAudience(String algorithm, String issuer, String audience, String missing) {
        assertRefused("JWT_JWKS_URL needs " + missing + ":", withProvider(algorithm, issuer, audience));
    }

    @ParameterizedTest
    @CsvSource({"auto, i, a", "RS256, i, *", "RS256, *, *", "HS256, '', ''"})
    void aProviderMayBeRestrictedOpenOrUnused(String algorithm, String issuer, String audience) {
        assertStarts(true, withProvider(algorithm, issuer, audience));
    }

    @ParameterizedTest
    @CsvSource({"hush-67890123456789012345678901, fewer than 32 bytes", "'" + COMMENT + "', comment", "' " + COMMENT + "', comment"})
    void aSecretThatSignsMustBeLongAndNoComment(String secret, String reason) {
        assertRefused(reason, "JWT_ENABLED", "true", "JWT_SECRET", secret);
        assertRefused("openssl rand -hex 32", "JWT_ENABLED", "true", "JWT_SECRET", secret, "JWT_ALGORITHM", "auto");
        assertStarts(false, "JWT_ENABLED", "false", "JWT_SECRET", secret);
        assertStarts(true, "JWT_ENABLED", "true", "JWT_SECRET", secret, "JWT_ALGORITHM", "EdDSA",
            "JWT_PUBLIC_KEY", Tokens.pem(Tokens.newPair("Ed25519").getPublic()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"12345678901234567890123456789012", "#2345678901234567890123456789 # 2", "üüüüüüüüüüüüüüüü"})
    void aSecretOf32BytesIsEnough(String secret) {
        assertStarts(true, "JWT_ENABLED", "true", "JWT_SECRET", secret, "JWT_ALGORITHM", "HS512");
    }

    private static String[] withProvider(String algorithm, String issuer, String audience) {
        return new String[] {"JWT_ENABLED", "true", "JWT_SECRET", Tokens.SECRET, "JWT_ALGORITHM", algorithm, "JWT_JWKS_URL", URL,
            "JWT_ISSUER", issuer, "JWT_AUDIENCE", audience};
    }

    private static void assertRefused(String reason, String... settings) {
        String message = assertThrows(IllegalStateException.class, () -> access(settings)).getMessage();
        assertTrue(message.contains(reason), message);
        assertFalse(message.contains("hush") || message.contains(COMMENT), message);
    }

    private static void assertStarts(boolean withTokens, String... settings) {
        assertEquals(withTokens, access(settings).requiresTokens());
    }

    private static AccessControl access(String... namesAndValues) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return new AccessControl(Settings.of(values));
    }
}
