package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.testing.Tokens;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that requires tokens but cannot verify any must not start. */
class TokenKeysTest {
    private static final PublicKey RSA = Tokens.newPair("RSA").getPublic();
    private static final PublicKey EDWARDS = Tokens.newPair("Ed25519").getPublic();
    private static final String URL = "https://id.example/keys";

    @ParameterizedTest
    @ValueSource(strings = {"HS256", "HS384", "HS512", "RS256", "RS384", "RS512", "EdDSA", "auto"})
    void failsWithoutAnyKey(String algorithm) {
        assertTrue(failure("JWT_ALGORITHM", algorithm).contains("JWT_ENABLED without a key for JWT_ALGORITHM=" + algorithm));
    }

    @ParameterizedTest
    @ValueSource(strings = {"HS256", "HS384", "HS512"})
    void failsIfASecretIsNeededAndOnlyPublicKeysAreGiven(String algorithm) {
        failure("JWT_ALGORITHM", algorithm, "JWT_PUBLIC_KEY", Tokens.pem(RSA), "JWT_JWKS_URL", URL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RS256", "RS384", "RS512", "EdDSA"})
    void failsIfAPublicKeyIsNeededAndOnlyASecretIsGiven(String algorithm) {
        failure("JWT_ALGORITHM", algorithm, "JWT_SECRET", "secret");
    }

    @Test
    void failsIfThePublicKeyIsOfAnotherType() {
        failure("JWT_ALGORITHM", "RS256", "JWT_PUBLIC_KEY", Tokens.pem(EDWARDS));
        failure("JWT_ALGORITHM", "EdDSA", "JWT_PUBLIC_KEY", Tokens.pem(RSA));
    }

    @ParameterizedTest
    @CsvSource({"HS256,JWT_SECRET," + Tokens.SECRET, "HS512,JWT_SECRET," + Tokens.SECRET, "auto,JWT_SECRET," + Tokens.SECRET,
        "RS256,JWT_JWKS_URL," + URL, "EdDSA,JWT_JWKS_URL," + URL, "auto,JWT_JWKS_URL," + URL})
    void needsOneKeyThatFits(String algorithm, String setting, String value) {
        assertFalse(keys("JWT_ALGORITHM", algorithm, setting, value).algorithms().isEmpty());
    }

    @Test
    void allowsTheAlgorithmsThatHaveAKey() {
        assertEquals(List.of("RS512"), keys("JWT_ALGORITHM", "RS512", "JWT_PUBLIC_KEY", Tokens.pem(RSA)).algorithms());
        assertEquals(List.of("EdDSA"), keys("JWT_ALGORITHM", "auto", "JWT_PUBLIC_KEY", Tokens.pem(EDWARDS)).algorithms());
        assertEquals(List.of("HS256", "HS384", "HS512"), keys("JWT_ALGORITHM", "auto", "JWT_SECRET", Tokens.SECRET).algorithms());
    }

    @Test
    void acceptsLineBreaksInSeveralForms() {
        assertEquals(RSA, TokenKeys.publicKey(Tokens.pem(RSA).replace("\n", "\\n")));
        assertEquals(EDWARDS, TokenKeys.publicKey(Tokens.pem(EDWARDS).replace("\n", "\r\n")));
        assertEquals(EDWARDS, TokenKeys.publicKey(" " + Tokens.pem(EDWARDS).replace("\n", " ") + " "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "-----BEGIN PUBLIC KEY-----\nAAAA\n-----END PUBLIC KEY-----", "-----BEGIN PUBLIC KEY-----\nA\n-----END PUBLIC KEY-----",
        "-----BEGIN RSA PUBLIC KEY-----\nAAAA\n-----END RSA PUBLIC KEY-----", "-----BEGIN PUBLIC KEY-----\n-----END PUBLIC KEY-----"})
    void refusesAMalformedPublicKey(String pem) {
        assertTrue(assertThrows(IllegalStateException.class, () -> TokenKeys.publicKey(pem)).getMessage().startsWith("JWT_PUBLIC_KEY "));
    }

    @Test
    void refusesAWeakRsaKey() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        String pem = Tokens.pem(generator.generateKeyPair().getPublic());

        assertTrue(assertThrows(IllegalStateException.class, () -> TokenKeys.publicKey(pem)).getMessage().contains("2048"));
    }

    @Test
    void refusesKeysOfOtherTypes() throws Exception {
        String pem = Tokens.pem(KeyPairGenerator.getInstance("X25519").generateKeyPair().getPublic());

        assertThrows(IllegalStateException.class, () -> TokenKeys.publicKey(pem));
    }

    @ParameterizedTest
    @ValueSource(strings = {"file:///etc/passwd", "ftp://id.example/keys", "id.example/keys", "http://", "https:keys", ":", "http://a b/"})
    void refusesAnAddressThatIsNotHttp(String url) {
        assertTrue(failure("JWT_ALGORITHM", "RS256", "JWT_JWKS_URL", url).contains("JWT_JWKS_URL"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ES256K", "none", "hs256", "AUTO"})
    void refusesUnknownAlgorithms(String algorithm) {
        assertTrue(failure("JWT_ALGORITHM", algorithm, "JWT_SECRET", "secret").contains("JWT_ALGORITHM (lockstep.jwt.algorithm)"));
    }

    @Test
    void neverShowsTheSecret() {
        String failure = failure("JWT_ALGORITHM", "RS256", "JWT_SECRET", "hush-hush");

        assertFalse(failure.contains("hush"), failure);
    }

    private static String failure(String... namesAndValues) {
        return assertThrows(IllegalStateException.class, () -> keys(namesAndValues)).getMessage();
    }

    private static TokenKeys keys(String... namesAndValues) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return new TokenKeys(Settings.of(values), Runnable::run);
    }
}
