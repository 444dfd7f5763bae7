package dev.lockstep.platform.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;

/**
 * A key for payloads.
 *
 * @param id the first eight hexadecimal digits of the key's SHA-256; no secret
 */
@NullMarked
record EncryptionKey(String id, SecretKey secret) {
    private static final Pattern FORM = Pattern.compile("[0-9a-fA-F]{64}");
    private static final int ID_BYTES = 4;

    /** Empty unless the text is 64 hexadecimal digits. */
    static Optional<EncryptionKey> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.empty();
        }
        byte[] bytes = HexFormat.of().parseHex(text);
        try {
            String id = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, ID_BYTES);
            return Optional.of(new EncryptionKey(id, new SecretKeySpec(bytes, "AES")));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Throws an {@link IllegalStateException} unless the file holds a key. */
    static EncryptionKey read(Path file) {
        try {
            return parse(Files.readString(file).strip()).orElseThrow(() -> new IOException("it is not 64 hexadecimal digits"));
        } catch (IOException e) {
            throw new IllegalStateException("The key in " + file + " cannot be read (" + e + "). Restore the file from a backup", e);
        }
    }

    Envelope encrypt(byte[] payload, byte[] place) throws GeneralSecurityException {
        byte[] iv = Envelope.newIv(id);
        return Envelope.of(iv, cipher(Cipher.ENCRYPT_MODE, iv, place).doFinal(payload));
    }

    /** Empty if the envelope belongs to another key or place, or was changed. */
    Optional<byte[]> decrypt(Envelope envelope, byte[] place) {
        Optional<String> named = envelope.keyId();
        if (named.isPresent()) {
            return named.get().equals(id) ? open(envelope, place) : Optional.empty();
        }
        // Formats 1 and 2 look the same. Only format 2 is bound to its place.
        return open(envelope, place).or(() -> open(envelope, new byte[0]));
    }

    private Optional<byte[]> open(Envelope envelope, byte[] associated) {
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, envelope.iv(), associated).doFinal(envelope.encryptedWithTag()));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, byte[] iv, byte[] associated) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, secret, new GCMParameterSpec(Envelope.TAG_BYTES * Byte.SIZE, iv));
        cipher.updateAAD(associated);
        return cipher;
    }
}
