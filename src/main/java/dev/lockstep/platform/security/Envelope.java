package dev.lockstep.platform.security;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * An encrypted payload as it is stored: JSON with three base64 texts.
 *
 * <p>The text of {@code iv} is the format, {@code LS03}, the id of the key, and 12 random bytes. Format and id have no fields of their own
 * because nodes of format 2 refuse further fields, but take an IV of any length. So they read what newer nodes write, and GCM
 * authenticates both. In formats 1 and 2 the IV is the random bytes alone.
 */
@NullMarked
@SuppressWarnings("ArrayRecordComponent") // never compared
record Envelope(byte[] encrypted, byte[] iv, byte[] authTag) {
    static final int TAG_BYTES = 16;
    private static final int RANDOM_BYTES = 12;
    private static final String FORMAT = "LS03";
    /** Its group is the id of the key. */
    static final String IV_WITH_KEY_ID = FORMAT + "([0-9a-f]{8}).{16}";
    private static final Pattern MARKED_IV = Pattern.compile(IV_WITH_KEY_ID);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final ObjectMapper JSON = new ObjectMapper().setDefaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.FAIL));

    static byte[] newIv(String keyId) {
        byte[] random = new byte[RANDOM_BYTES];
        RANDOM.nextBytes(random);
        return joined(Base64.getDecoder().decode(FORMAT + keyId), random);
    }

    static Envelope of(byte[] iv, byte[] encryptedWithTag) {
        int end = encryptedWithTag.length - TAG_BYTES;
        return new Envelope(Arrays.copyOf(encryptedWithTag, end), iv, Arrays.copyOfRange(encryptedWithTag, end, encryptedWithTag.length));
    }

    /** Empty if the text is no envelope. */
    static Optional<Envelope> parse(String text) {
        try {
            return Optional.ofNullable(JSON.readValue(text, Envelope.class))
                .filter(envelope -> envelope.iv.length > 0 && envelope.authTag.length == TAG_BYTES);
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** Empty in formats 1 and 2. */
    Optional<String> keyId() {
        Matcher marked = MARKED_IV.matcher(Base64.getEncoder().encodeToString(iv));
        return marked.matches() ? Optional.of(marked.group(1)) : Optional.empty();
    }

    byte[] encryptedWithTag() {
        return joined(encrypted, authTag);
    }

    /** Jackson would hold the text four times while it writes. */
    String text() {
        Base64.Encoder base64 = Base64.getEncoder();
        return "{\"encrypted\":\"" + base64.encodeToString(encrypted) + "\",\"iv\":\"" + base64.encodeToString(iv)
            + "\",\"authTag\":\"" + base64.encodeToString(authTag) + "\"}";
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
    }
}
