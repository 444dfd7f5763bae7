package dev.lockstep.testing;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs tokens with the JDK alone, so that the test does not depend on the library that it tests. */
public final class Tokens {
    /** The secret of the test servers. */
    public static final String SECRET = "the-secret-of-the-tests-has-more-than-thirty-two-bytes";

    /** Signs bytes. */
    private interface Signer {
        byte[] sign(byte[] bytes) throws GeneralSecurityException;
    }

    private final Map<String, Object> header;
    private final Signer signer;

    private Tokens(String algorithm, Signer signer) {
        this(new LinkedHashMap<>(Map.of("alg", algorithm)), signer);
    }

    private Tokens(Map<String, Object> header, Signer signer) {
        this.header = header;
        this.signer = signer;
    }

    /** Creates tokens with a shared secret: {@code HS256}, {@code HS384} or {@code HS512}. */
    public static Tokens secret(String algorithm, byte[] secret) {
        String mac = "HmacSHA" + algorithm.substring(2);
        return new Tokens(algorithm, bytes -> {
            Mac code = Mac.getInstance(mac);
            code.init(new SecretKeySpec(secret, mac));
            return code.doFinal(bytes);
        });
    }

    /** Creates tokens with a shared secret that is text. */
    public static Tokens secret(String algorithm, String secret) {
        return secret(algorithm, secret.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates tokens with a private key: {@code RS256}, {@code PS256}, {@code ES256}, their larger kinds, or {@code EdDSA}. */
    public static Tokens key(String algorithm, PrivateKey key) {
        String bits = algorithm.substring(2);
        String scheme = switch (algorithm.substring(0, 2)) {
            case "Ed" -> "Ed25519";
            case "PS" -> "RSASSA-PSS";
            case "ES" -> "SHA" + bits + "withECDSAinP1363Format";
            default -> "SHA" + bits + "withRSA";
        };
        return new Tokens(algorithm, bytes -> {
            Signature signature = Signature.getInstance(scheme);
            if (algorithm.startsWith("PS")) {
                signature.setParameter(new PSSParameterSpec("SHA-" + bits, "MGF1", new MGF1ParameterSpec("SHA-" + bits), Integer.parseInt(bits) / 8, 1));
            }
            signature.initSign(key);
            signature.update(bytes);
            return signature.sign();
        });
    }

    /** Creates tokens without a signature. */
    public static Tokens unsigned() {
        return new Tokens("none", bytes -> new byte[0]);
    }

    /** Sets a field of the header, or removes it if the value is null. */
    public Tokens with(String field, Object value) {
        Map<String, Object> changed = new LinkedHashMap<>(header);
        changed.put(field, value);
        changed.values().removeIf(java.util.Objects::isNull);
        return new Tokens(changed, signer);
    }

    /** Creates a token with these claims. */
    public String of(Map<String, ?> claims) {
        return of(Json.write(claims));
    }

    /** Creates a token with this payload. */
    public String of(String payload) {
        String signed = base64(Json.write(header)) + "." + base64(payload);
        try {
            return signed + "." + base64(signer.sign(signed.getBytes(StandardCharsets.US_ASCII)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Creates a key pair: {@code RSA} with 2048 bits, or {@code Ed25519}. */
    public static KeyPair newPair(String algorithm) {
        try {
            return algorithm.equals("RSA") ? RsaKeys.next() : KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Converts a public key to PEM. */
    public static String pem(PublicKey key) {
        return "-----BEGIN PUBLIC KEY-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key.getEncoded())
                + "\n-----END PUBLIC KEY-----\n";
    }

    /** Encodes bytes as base64 without padding, as tokens do. */
    public static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Encodes text as base64 without padding, as tokens do. */
    public static String base64(String text) {
        return base64(text.getBytes(StandardCharsets.UTF_8));
    }
}
