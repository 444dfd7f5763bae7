package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.security.AccessRefusedException.Reason;
import dev.lockstep.testing.Tokens;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenCheckTest {
    private static final String SECRET = "a-secret-of-sixty-four-bytes-or-more-so-that-every-HS-is-content";
    private static final KeyPair RSA = Tokens.newPair("RSA");
    private static final KeyPair EDWARDS = Tokens.newPair("Ed25519");
    private static final Map<String, Object> ALICE = Map.of("sub", "alice", "role", "admin");

    @ParameterizedTest
    @ValueSource(strings = {"HS256", "HS384", "HS512"})
    void acceptsTokensOfTheSharedSecret(String algorithm) throws Exception {
        String token = Tokens.secret(algorithm, SECRET).of(ALICE);

        assertEquals(new TokenCheck.User("alice", Rights.ALL), tokens("JWT_ALGORITHM", algorithm).check(token));
        assertEquals("alice", tokens("JWT_ALGORITHM", "auto").check(token).subject());
    }

    @ParameterizedTest
    @ValueSource(strings = {"RS256", "RS384", "RS512"})
    void acceptsTokensOfTheRsaKey(String algorithm) throws Exception {
        String token = Tokens.key(algorithm, RSA.getPrivate()).of(ALICE);

        assertEquals("alice", tokens("JWT_ALGORITHM", algorithm, "JWT_PUBLIC_KEY", pem(RSA)).check(token).subject());
        assertEquals("alice", tokens("JWT_ALGORITHM", "auto", "JWT_PUBLIC_KEY", pem(RSA)).check(token).subject());
    }

    @Test
    void acceptsTokensOfTheEd25519Key() throws Exception {
        String token = Tokens.key("EdDSA", EDWARDS.getPrivate()).of(ALICE);

        assertEquals("alice", tokens("JWT_ALGORITHM", "EdDSA", "JWT_PUBLIC_KEY", pem(EDWARDS)).check(token).subject());
        assertEquals("alice", tokens("JWT_ALGORITHM", "auto", "JWT_PUBLIC_KEY", pem(EDWARDS)).check(token).subject());
    }

    @ParameterizedTest
    @CsvSource({"PS256, RSA, 2048", "PS512, RSA, 2048", "ES256, EC, 256", "ES384, EC, 384", "ES512, EC, 521"})
    void acceptsTokensOfPssAndEllipticCurves(String algorithm, String type, int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(type);
        generator.initialize(bits);
        Supplier<KeyPair> pairs = type.equals("RSA") ? () -> Tokens.newPair(type) : generator::generateKeyPair;
        KeyPair pair = pairs.get();
        TokenCheck tokens = tokens("JWT_ALGORITHM", algorithm, "JWT_PUBLIC_KEY", pem(pair));

        assertEquals("alice", tokens.check(Tokens.key(algorithm, pair.getPrivate()).of(ALICE)).subject());
        assertRefused(Reason.INVALID_SIGNATURE, tokens, Tokens.key(algorithm, pairs.get().getPrivate()).of(ALICE));
    }

    @Test
    void findsRolesInNestedClaimsAndInScopes() throws Exception {
        TokenCheck nested = tokens("JWT_ROLES_ARRAY_CLAIM", "realm_access.roles", "JWT_ROLES_CLAIM", "scope");

        assertEquals(Set.of(Role.ADMIN), roles(nested, Map.of("realm_access", Map.of("roles", List.of("admin")))));
        assertEquals(Set.of(Role.ADMIN), roles(nested, Map.of("realm_access.roles", List.of("admin"))));
        assertEquals(Set.of(Role.READ_ONLY), roles(nested, Map.of("realm_access", "admin", "scope", "openid read-only")));
        assertEquals(Set.of(), roles(tokens(), Map.of("role", "shop admin")));
    }

    @Test
    void acceptsASecretOf32BytesForEachAlgorithm() throws Exception {
        String secret = SECRET.substring(0, 32);
        String token = Tokens.secret("HS512", secret).of(ALICE);

        assertEquals("alice", tokens("JWT_SECRET", secret, "JWT_ALGORITHM", "HS512").check(token).subject());
    }

    @ParameterizedTest
    @CsvSource({"HS256,HS384", "HS256,HS512", "HS384,HS256", "HS512,HS256"})
    void refusesAnotherAlgorithmWithTheSameSecret(String configured, String used) {
        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens("JWT_ALGORITHM", configured), Tokens.secret(used, SECRET).of(ALICE));
    }

    @Test
    void refusesUnsignedTokens() {
        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens(), Tokens.unsigned().of(ALICE));
        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens("JWT_ALGORITHM", "auto"), Tokens.unsigned().of(ALICE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"None", "hs256", "HS256 ", "ES256", "PS256", "A128KW", ""})
    void refusesUnknownAlgorithms(String name) {
        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens("JWT_ALGORITHM", "auto"),
            Tokens.secret("HS256", SECRET).with("alg", name).of(ALICE));
    }

    @Test
    void refusesAHeaderWithoutAlgorithm() {
        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens(), Tokens.secret("HS256", SECRET).with("alg", null).of(ALICE));
    }

    /** The forger signs with the text of the public key as if it were a shared secret. */
    @Test
    void neverUsesAPublicKeyAsSharedSecret() {
        String forged = Tokens.secret("HS256", pem(RSA)).of(ALICE);

        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens("JWT_ALGORITHM", "RS256", "JWT_PUBLIC_KEY", pem(RSA)), forged);
        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens("JWT_ALGORITHM", "auto", "JWT_SECRET", "", "JWT_PUBLIC_KEY", pem(RSA)), forged);
        assertRefused(Reason.INVALID_SIGNATURE, tokens("JWT_ALGORITHM", "auto", "JWT_PUBLIC_KEY", pem(RSA)), forged);
    }

    @Test
    void refusesAnAlgorithmThatHasNoKey() {
        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens("JWT_ALGORITHM", "auto", "JWT_PUBLIC_KEY", pem(RSA)),
            Tokens.key("EdDSA", EDWARDS.getPrivate()).of(ALICE));
    }

    @Test
    void refusesSignaturesOfOtherKeys() {
        assertRefused(Reason.INVALID_SIGNATURE, tokens(), Tokens.secret("HS256", SECRET + "x").of(ALICE));
        assertRefused(Reason.INVALID_SIGNATURE, tokens("JWT_ALGORITHM", "RS256", "JWT_PUBLIC_KEY", pem(RSA)),
            Tokens.key("RS256", Tokens.newPair("RSA").getPrivate()).of(ALICE));
        assertRefused(Reason.INVALID_SIGNATURE, tokens("JWT_ALGORITHM", "EdDSA", "JWT_PUBLIC_KEY", pem(EDWARDS)),
            Tokens.key("EdDSA", Tokens.newPair("Ed25519").getPrivate()).of(ALICE));
    }

    @Test
    void refusesAChangedPayload() {
        String[] parts = Tokens.secret("HS256", SECRET).of(Map.of("sub", "alice", "role", "read-only")).split("\\.");
        String changed = parts[0] + "." + Tokens.base64("{\"sub\":\"alice\",\"role\":\"admin\"}") + "." + parts[2];

        assertRefused(Reason.INVALID_SIGNATURE, tokens(), changed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "AA", "!!", "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"})
    void refusesAMalformedSignature(String signature) {
        String token = Tokens.secret("HS256", SECRET).of(ALICE);

        assertRefused(Reason.INVALID_SIGNATURE, tokens(), token.substring(0, token.lastIndexOf('.') + 1) + signature);
    }

    /** An Ed25519 signature has 64 bytes. Another length must not fail the call. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 63, 65, 1000})
    void refusesEd25519SignaturesOfAnotherLength(int length) {
        String token = Tokens.key("EdDSA", EDWARDS.getPrivate()).of(ALICE);
        String changed = token.substring(0, token.lastIndexOf('.') + 1) + Tokens.base64(new byte[length]);

        assertRefused(Reason.INVALID_SIGNATURE, tokens("JWT_ALGORITHM", "EdDSA", "JWT_PUBLIC_KEY", pem(EDWARDS)), changed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "x.y", "x.y.z", "..", ".", "a.b.c.d", "a.b.c.d.e", "\u00e4.\u00e4.\u00e4", "eyJhbGciOiJIUzI1NiJ9", "W10.e30.AA",
        "bnVsbA.e30.AA", "MQ.e30.AA"})
    void refusesGarbage(String token) {
        assertRefused(Reason.BAD_TOKEN_HEADER, tokens(), token);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"alg\":", "{\"alg\":\"HS256\",\"alg\":\"none\"}", "{\"alg\":NaN}"})
    void refusesAMalformedHeader(String header) {
        assertRefused(Reason.BAD_TOKEN_HEADER, tokens(), Tokens.base64(header) + ".e30.AA");
    }

    @ParameterizedTest
    @CsvSource({"dir,A128GCM", "A128KW,A128GCM", "PBES2-HS256+A128KW,A128GCM", "RSA-OAEP,A256GCM"})
    void refusesEncryptedTokens(String algorithm, String encryption) {
        String header = "{\"alg\":\"" + algorithm + "\",\"enc\":\"" + encryption + "\",\"p2s\":\"AAAAAAAAAAA\",\"p2c\":2000000000}";

        assertThrows(AccessRefusedException.class, () -> tokens("JWT_ALGORITHM", "auto").check(Tokens.base64(header) + ".AAAA.AAAA.AAAA.AAAA"));
    }

    @Test
    void survivesDeepNesting() {
        String nested = "{\"x\":" + "[".repeat(50_000) + "]".repeat(50_000) + "}";

        assertRefused(Reason.UNSUPPORTED_ALGORITHM, tokens(), Tokens.base64(nested) + ".e30.AA");
        assertRefused(Reason.INVALID_SIGNATURE, tokens(), Tokens.base64("{\"alg\":\"HS256\"}") + "." + Tokens.base64(nested) + ".AA");
    }

    @Test
    void refusesUnknownCriticalHeaders() {
        assertRefused(Reason.INVALID_SIGNATURE, tokens(),
            Tokens.secret("HS256", SECRET).with("crit", List.of("unheard-of")).with("unheard-of", 1).of(ALICE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no json", "[]", "null", "\"sub\"", "{\"sub\":\"alice\""})
    void refusesASignedPayloadThatIsNotAnObject(String payload) {
        assertRefused(Reason.INVALID_SIGNATURE, tokens(), Tokens.secret("HS256", SECRET).of(payload));
    }

    @ParameterizedTest
    @CsvSource({
        "exp, 5,    ", "exp, -15, ", "exp, -30, EXPIRED", "exp, -31, EXPIRED", "exp, -1000000000, EXPIRED",
        "nbf, 0,    ", "nbf, 30,  ", "nbf, 45, NOT_YET_VALID", "nbf, -1000, ",
        "iat, 0,    ", "iat, 30,  ", "iat, 45, ISSUED_IN_FUTURE", "iat, -1000000000, "})
    void allowsTimesToDifferByTheClockSkew(String claim, long offset, Reason reason) throws Exception {
        assertResult(reason, tokens(), Map.of(claim, now() + offset));
    }

    @ParameterizedTest
    @CsvSource({"exp, 15, ", "exp, 0, EXPIRED", "nbf, 0, ", "nbf, 15, NOT_YET_VALID", "iat, 0, ", "iat, 15, ISSUED_IN_FUTURE"})
    void checksTimesExactlyWithoutSkew(String claim, long offset, Reason reason) throws Exception {
        assertResult(reason, tokens("JWT_CLOCK_SKEW", "0"), Map.of(claim, now() + offset));
    }

    @Test
    void acceptsATokenWithoutTimes() throws Exception {
        assertResult(null, tokens(), Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"exp", "nbf", "iat"})
    void refusesTimesThatAreNotNumbers(String claim) {
        for (Object value : List.of("tomorrow", Long.toString(now()), true)) {
            assertThrows(AccessRefusedException.class, () -> tokens().check(Tokens.secret("HS256", SECRET).of(Map.of(claim, value))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"nbf\":9223372036854775807}", "{\"exp\":-9223372036854775808}", "{\"iat\":9223372036854775807}"})
    void refusesTimesThatAreOutOfRange(String payload) {
        assertThrows(AccessRefusedException.class, () -> tokens().check(Tokens.secret("HS256", SECRET).of(payload)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"exp\":1e400}", "{\"exp\":9999999999999999999999}", "{\"nbf\":9999999999999999999999}", "{\"iat\":-9223372036854775808}"})
    void survivesNumbersBeyondAllRanges(String payload) {
        try {
            tokens().check(Tokens.secret("HS256", SECRET).of(payload));
        } catch (AccessRefusedException e) {
            // either result is fine, an error is not
        }
    }

    @Test
    void acceptsFractionsOfASecond() throws Exception {
        assertResult(null, tokens(), Map.of("exp", now() + 20.5));
    }

    @ParameterizedTest
    @CsvSource({"https://id.example, ", "https://id.example/, INVALID_ISSUER", "HTTPS://ID.EXAMPLE, INVALID_ISSUER", "'', INVALID_ISSUER"})
    void requiresTheConfiguredIssuer(String issuer, Reason reason) throws Exception {
        assertResult(reason, tokens("JWT_ISSUER", "https://id.example"), Map.of("iss", issuer));
    }

    @Test
    void refusesAMissingOrMalformedIssuer() throws Exception {
        assertResult(Reason.INVALID_ISSUER, tokens("JWT_ISSUER", "id"), Map.of());
        assertThrows(AccessRefusedException.class,
            () -> tokens("JWT_ISSUER", "id").check(Tokens.secret("HS256", SECRET).of(Map.of("iss", List.of("id")))));
    }

    @Test
    void requiresTheConfiguredAudience() throws Exception {
        TokenCheck tokens = tokens("JWT_AUDIENCE", "lockstep");

        assertResult(null, tokens, Map.of("aud", "lockstep"));
        assertResult(null, tokens, Map.of("aud", List.of("others", "lockstep")));
        assertResult(Reason.INVALID_AUDIENCE, tokens, Map.of("aud", "others"));
        assertResult(Reason.INVALID_AUDIENCE, tokens, Map.of("aud", List.of("others")));
        assertResult(Reason.INVALID_AUDIENCE, tokens, Map.of("aud", List.of()));
        assertResult(Reason.INVALID_AUDIENCE, tokens, Map.of());
        assertThrows(AccessRefusedException.class, () -> tokens.check(Tokens.secret("HS256", SECRET).of(Map.of("aud", 7))));
    }

    @Test
    void acceptsAnyIssuerAndAudienceIfNoneIsConfigured() throws Exception {
        assertResult(null, tokens(), Map.of("iss", "any", "aud", "any"));
    }

    @Test
    void aStarAcceptsAnyIssuerOrAudienceAndLeavesTheOtherChecked() throws Exception {
        TokenCheck anyAudience = tokens("JWT_ISSUER", "id", "JWT_AUDIENCE", "*");
        TokenCheck anyIssuer = tokens("JWT_ISSUER", "*", "JWT_AUDIENCE", "lockstep");

        assertResult(null, anyAudience, Map.of("iss", "id"));
        assertResult(null, anyAudience, Map.of("iss", "id", "aud", "others"));
        assertResult(Reason.INVALID_ISSUER, anyAudience, Map.of("iss", "*"));
        assertResult(null, anyIssuer, Map.of("aud", "lockstep"));
        assertResult(null, anyIssuer, Map.of("iss", "any", "aud", "lockstep"));
        assertResult(Reason.INVALID_AUDIENCE, anyIssuer, Map.of("aud", "*"));
    }

    @Test
    void namesTheFirstCheckThatFails() {
        Map<String, Object> allWrong = new HashMap<>(Map.of("exp", now() - 100, "nbf", now() + 100, "iat", now() + 100, "iss", "x", "aud", "x"));
        TokenCheck tokens = tokens("JWT_ISSUER", "id", "JWT_AUDIENCE", "lockstep");

        assertRefused(Reason.INVALID_SIGNATURE, tokens, Tokens.secret("HS256", "other").of(allWrong));
        for (Map.Entry<String, Reason> next : List.of(Map.entry("exp", Reason.EXPIRED), Map.entry("nbf", Reason.NOT_YET_VALID),
                Map.entry("iat", Reason.ISSUED_IN_FUTURE), Map.entry("iss", Reason.INVALID_ISSUER),
                Map.entry("aud", Reason.INVALID_AUDIENCE))) {
            assertRefused(next.getValue(), tokens, Tokens.secret("HS256", SECRET).of(allWrong));
            allWrong.remove(next.getKey());
            if (next.getKey().equals("iss")) {
                allWrong.put("iss", "id");
            }
        }
    }

    @Test
    void returnsNoSubjectForATokenWithoutOne() throws Exception {
        assertNull(tokens().check(Tokens.secret("HS256", SECRET).of(Map.of("role", "admin"))).subject());
        assertNull(tokens().check(Tokens.secret("HS256", SECRET).of(Map.of("sub", ""))).subject());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\u0000", "a\\u0000b", "\\ud800", "\\udc00x"})
    void refusesASubjectThatCannotBeStored(String subject) {
        assertRefused(Reason.INVALID_SIGNATURE, tokens(), Tokens.secret("HS256", SECRET).of("{\"sub\":\"" + subject + "\"}"));
    }

    @Test
    void keepsTheSubjectAsItIs() throws Exception {
        String token = Tokens.secret("HS256", SECRET).of("{\"sub\":\"J\u00fcrgen \\ud83d\\ude00\"}");

        assertEquals("J\u00fcrgen \ud83d\ude00", tokens().check(token).subject());
    }

    @ParameterizedTest
    @CsvSource({"admin,ADMIN", "read-write,READ_WRITE", "read-only,READ_ONLY", "write-only,WRITE_ONLY"})
    void readsOneRoleOrSeveral(String name, Role role) throws Exception {
        assertEquals(Set.of(role), roles(tokens(), Map.of("role", name)));
        assertEquals(Set.of(role), roles(tokens(), Map.of("roles", List.of("other", name))));
    }

    @Test
    void combinesTheRolesOfBothClaims() throws Exception {
        assertEquals(Set.of(Role.READ_ONLY, Role.WRITE_ONLY), roles(tokens(), Map.of("role", "read-only", "roles", List.of("write-only", 7))));
    }

    @Test
    void ignoresWhatIsNotARole() throws Exception {
        for (Map<String, Object> claims : List.<Map<String, Object>>of(Map.of(), Map.of("role", "Admin"), Map.of("role", "admin "), Map.of("role", ""),
                Map.of("role", List.of("admin")), Map.of("roles", "admin"), Map.of("roles", Map.of("admin", true)), Map.of("scope", "admin"))) {
            assertEquals(Set.of(), roles(tokens(), claims), claims.toString());
        }
    }

    @Test
    void usesTheConfiguredClaimsAndRoleNames() throws Exception {
        TokenCheck tokens = tokens("JWT_ROLES_CLAIM", "grp", "JWT_ROLES_ARRAY_CLAIM", "groups", "JWT_ROLE_ADMIN", "boss",
            "JWT_ROLE_READ_WRITE", "worker", "JWT_ROLE_READ_ONLY", "viewer", "JWT_ROLE_WRITE_ONLY", "feeder");

        assertEquals(Set.of(Role.ADMIN, Role.READ_WRITE, Role.READ_ONLY, Role.WRITE_ONLY),
            roles(tokens, Map.of("grp", "boss", "groups", List.of("worker", "viewer", "feeder"))));
        assertEquals(Set.of(), roles(tokens, Map.of("role", "boss", "grp", "admin")));
    }

    private static long now() {
        return System.currentTimeMillis() / 1000;
    }

    private static Set<Role> roles(TokenCheck tokens, Map<String, ?> claims) throws AccessRefusedException {
        return tokens.check(Tokens.secret("HS256", SECRET).of(claims)).rights().plain();
    }

    private static void assertResult(Reason reason, TokenCheck tokens, Map<String, ?> claims) throws AccessRefusedException {
        String token = Tokens.secret("HS256", SECRET).of(claims);
        if (reason == null) {
            tokens.check(token);
        } else {
            assertRefused(reason, tokens, token);
        }
    }

    private static void assertRefused(Reason reason, TokenCheck tokens, String token) {
        assertEquals(reason, assertThrows(AccessRefusedException.class, () -> tokens.check(token)).reason());
    }

    private static TokenCheck tokens(String... namesAndValues) {
        Map<String, String> values = new HashMap<>(Map.of("JWT_ENABLED", "true", "JWT_SECRET", SECRET));
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        Settings settings = Settings.of(values);
        return new TokenCheck(settings, new TokenKeys(settings, Runnable::run));
    }

    private static String pem(KeyPair pair) {
        return Tokens.pem(pair.getPublic());
    }
}
