package dev.lockstep.platform.security;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jose4j.http.Get;
import org.jose4j.jwk.HttpsJwks;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.HmacKey;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;

/**
 * The keys that tokens are verified with: the shared secret, the configured public key, and the keys that the identity provider
 * publishes. Each algorithm accepts one type of key, so a public key is never used as a shared secret.
 */
final class TokenKeys implements VerificationKeyResolver {
    private static final Map<String, Class<? extends Key>> KEY_TYPES = new LinkedHashMap<>();
    private static final String EVERY_ALGORITHM = "auto";
    /** RFC 7518 demands as many bytes for HS256. */
    private static final int MIN_SECRET_BYTES = 32;
    private static final int MIN_RSA_BITS = 2048;
    private static final Pattern PEM = Pattern.compile("\\s*-----BEGIN PUBLIC KEY-----([A-Za-z0-9+/=\\s]+)-----END PUBLIC KEY-----\\s*");

    static {
        List.of("HS256", "HS384", "HS512").forEach(name -> KEY_TYPES.put(name, HmacKey.class));
        List.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512").forEach(name -> KEY_TYPES.put(name, RSAPublicKey.class));
        List.of("ES256", "ES384", "ES512").forEach(name -> KEY_TYPES.put(name, ECPublicKey.class));
        KEY_TYPES.put("EdDSA", EdECPublicKey.class);
    }

    private final List<Key> configured = new ArrayList<>();
    /** Null if no address is configured. */
    private final PublishedKeys published;
    private final List<String> algorithms;

    /**
     * Reads the settings.
     *
     * @param background runs the calls to the identity provider
     * @throws IllegalStateException if a key is malformed or can be guessed, or if no key fits the configured algorithm
     */
    TokenKeys(Settings settings, Executor background) {
        String secret = settings.text(Setting.JWT_SECRET);
        if (!secret.isEmpty()) {
            configured.add(new HmacKey(secret.getBytes(StandardCharsets.UTF_8)));
        }
        if (!settings.text(Setting.JWT_PUBLIC_KEY).isEmpty()) {
            configured.add(publicKey(settings.text(Setting.JWT_PUBLIC_KEY)));
        }
        published = settings.text(Setting.JWT_JWKS_URL).isEmpty() ? null
            : new PublishedKeys(provider(settings), Duration.ofSeconds(settings.number(Setting.JWT_JWKS_REFRESH_INTERVAL_S)), background);
        String setting = settings.text(Setting.JWT_ALGORITHM);
        algorithms = KEY_TYPES.keySet().stream().filter(name -> setting.equals(EVERY_ALGORITHM) || setting.equals(name))
            .filter(this::hasKeyFor).toList();
        if (algorithms.isEmpty()) {
            throw new IllegalStateException("JWT_ENABLED without a key for JWT_ALGORITHM=" + setting
                + ": set JWT_SECRET for HS256, HS384 and HS512, JWT_PUBLIC_KEY or JWT_JWKS_URL for the others");
        }
        if (algorithms.stream().anyMatch(name -> name.startsWith("HS"))) {
            requireUnguessable(secret);
        }
    }

    private static void requireUnguessable(String secret) {
        String remedy = ", so others could sign tokens. Set it to the output of openssl rand -hex 32, and sign new tokens";
        if (secret.stripLeading().startsWith("# ")) {
            throw new IllegalStateException("JWT_SECRET begins with \"# \", like a comment behind an empty value in an .env file" + remedy);
        }
        if (secret.getBytes(StandardCharsets.UTF_8).length < MIN_SECRET_BYTES) {
            throw new IllegalStateException("JWT_SECRET has fewer than " + MIN_SECRET_BYTES + " bytes" + remedy);
        }
    }

    /** The algorithms that tokens may use: those that the setting allows and that have a key. */
    List<String> algorithms() {
        return algorithms;
    }

    /** Whether it accepts tokens that the identity provider has signed. */
    boolean trustsProvider() {
        return published != null && algorithms.stream().anyMatch(name -> KEY_TYPES.get(name) != HmacKey.class);
    }

    /** Changes whenever the keys may have. */
    long version() {
        return published == null ? 0 : published.version();
    }

    /** Fetches the published keys and waits for them, so that the first calls do not meet a server without keys. */
    void load() {
        if (published != null) {
            published.fetch();
        }
    }

    /** Fetches the published keys in the background if they are old or missing. */
    void refresh() {
        if (published != null) {
            published.refresh();
        }
    }

    /** Returns null for a token without a usable algorithm; the algorithm check then refuses it. */
    @Override
    public Key resolveKey(JsonWebSignature token, List<JsonWebStructure> nesting) throws UnresolvableKeyException {
        Class<? extends Key> type = KEY_TYPES.get(token.getAlgorithmHeaderValue());
        Key own = type == null ? null : configuredKey(type);
        if (type == null || type == HmacKey.class || published == null || own != null && isSignedWith(own, token)) {
            return own;
        }
        try {
            return published.resolveKey(token, nesting);
        } catch (UnresolvableKeyException e) {
            if (own == null || e instanceof PublishedKeys.NeverFetchedException) {
                throw e;
            }
            return own;
        }
    }

    private Key configuredKey(Class<? extends Key> type) {
        for (Key key : configured) {
            if (type.isInstance(key)) {
                return key;
            }
        }
        return null;
    }

    /** The configured key has no id, so only the signature tells. The token keeps the result for as long as it keeps the key. */
    private static boolean isSignedWith(Key key, JsonWebSignature token) {
        try {
            token.setKey(key);
            return token.verifySignature();
        } catch (JoseException e) {
            return false;
        }
    }

    private boolean hasKeyFor(String algorithm) {
        Class<? extends Key> type = KEY_TYPES.get(algorithm);
        return configured.stream().anyMatch(type::isInstance) || published != null && type != HmacKey.class;
    }

    private static HttpsJwks provider(Settings settings) {
        String address = settings.text(Setting.JWT_JWKS_URL).trim();
        if (!isHttp(address)) {
            throw new IllegalStateException("JWT_JWKS_URL is not an http or https address");
        }
        int timeout = (int) settings.number(Setting.JWT_JWKS_TIMEOUT_MS);
        Get get = new Get();
        get.setConnectTimeout(timeout);
        get.setReadTimeout(timeout);
        get.setRetries(0);
        HttpsJwks provider = new HttpsJwks(address);
        provider.setSimpleHttpGet(get);
        provider.setRefreshReprieveThreshold(0);
        return provider;
    }

    private static boolean isHttp(String address) {
        try {
            URI uri = URI.create(address);
            return uri.getHost() != null && ("https".equals(uri.getScheme()) || "http".equals(uri.getScheme()));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Reads an RSA, EC or Ed25519 key from PEM text. Environment variables often carry line breaks as {@code \n}, so those are accepted.
     *
     * @throws IllegalStateException if the text is not such a key
     */
    static PublicKey publicKey(String pem) {
        Matcher form = PEM.matcher(pem.replace("\\n", "\n"));
        if (!form.matches()) {
            throw new IllegalStateException("JWT_PUBLIC_KEY is not PEM text that begins with -----BEGIN PUBLIC KEY-----");
        }
        byte[] der;
        try {
            der = Base64.getMimeDecoder().decode(form.group(1));
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("JWT_PUBLIC_KEY has no valid base64 between its first and last line", e);
        }
        for (String type : List.of("RSA", "EC", "EdDSA")) {
            try {
                PublicKey key = KeyFactory.getInstance(type).generatePublic(new X509EncodedKeySpec(der));
                if (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
                    throw new IllegalStateException("JWT_PUBLIC_KEY is an RSA key with fewer than " + MIN_RSA_BITS + " bits");
                }
                return key;
            } catch (GeneralSecurityException e) {
                // try the next type
            }
        }
        throw new IllegalStateException("JWT_PUBLIC_KEY is neither an RSA, an EC nor an Ed25519 key");
    }
}
