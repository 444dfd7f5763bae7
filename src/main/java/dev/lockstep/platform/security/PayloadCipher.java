package dev.lockstep.platform.security;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.error.MissingKeyRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.json.PayloadText;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Encrypts payloads at rest with AES-256-GCM and the server's key. Further keys only decrypt, so that the key can be changed.
 *
 * <p>An encrypted payload is bound to the place of its message. Copied into another queue, or under another message id, it does not
 * decrypt, so write access to the database does not help anybody to read payloads. Without a key, {@link #encrypt} refuses.
 */
@ServerWide
@ApplicationScoped
public class PayloadCipher {
    /** A regular expression whose group is the id of the key in a stored payload. */
    public static final String STORED_KEY_ID = "\"iv\":\"" + Envelope.IV_WITH_KEY_ID + "\"";

    private static final System.Logger LOG = System.getLogger(PayloadCipher.class.getName());
    private static final String CHANGED = "It was changed in the database, or copied from another message";

    /** The place of a message: it stays the same while the message waits as a timer or in the maintenance buffer. */
    public record Place(UUID tenant, String queue, String partition, UUID messageId) {
        /** Names contain no NUL, so two places never have the same bytes. */
        private byte[] bytes() {
            return String.join("\0", tenant.toString(), queue, partition, messageId.toString()).getBytes(StandardCharsets.UTF_8);
        }
    }

    private final FailureLog refusals = new FailureLog(LOG, "A call was refused, or has to wait");
    private final UnreadablePayloads unreadable = new UnreadablePayloads(System::nanoTime);
    /** All that decrypt. */
    private final Set<EncryptionKey> keys = new LinkedHashSet<>();
    private EncryptionKey key;

    /** For the container's proxy. */
    protected PayloadCipher() {
    }

    /**
     * Reads the keys from the settings, and that of the embedded database from the file that the launcher names.
     *
     * @throws IllegalStateException if a key is malformed, or a required key is missing
     */
    @Inject
    public PayloadCipher(Settings settings) {
        this(settings, Optional.ofNullable(System.getProperty("launcher.key-file")).map(Path::of));
    }

    PayloadCipher(Settings settings, Optional<Path> embeddedKeyFile) {
        String text = settings.text(Setting.ENCRYPTION_KEY).trim();
        Optional<EncryptionKey> embedded = embeddedKeyFile.map(EncryptionKey::read);
        if (!text.isEmpty()) {
            key = EncryptionKey.parse(text).orElseThrow(() -> new IllegalStateException(
                "LOCKSTEP_ENCRYPTION_KEY must be 64 hexadecimal digits, as `openssl rand -hex 32` prints them"));
        } else if (settings.flag(Setting.ENCRYPTION_REQUIRED)) {
            throw new IllegalStateException("LOCKSTEP_ENCRYPTION_REQUIRED is set, and LOCKSTEP_ENCRYPTION_KEY is missing");
        } else if (embedded.isPresent()) {
            key = embedded.get();
            LOG.log(System.Logger.Level.INFO, "Encrypted queues use the key in {0}. A copy of that folder contains the key, so for real"
                + " data set LOCKSTEP_ENCRYPTION_KEY", embeddedKeyFile.orElseThrow());
        }
        Optional.ofNullable(key).ifPresent(keys::add);
        embedded.ifPresent(keys::add);
        for (String further : settings.text(Setting.DECRYPTION_KEYS).split("[,\\s]+")) {
            if (!further.isEmpty()) {
                keys.add(EncryptionKey.parse(further).orElseThrow(() -> new IllegalStateException(
                    "LOCKSTEP_DECRYPTION_KEYS must be keys of 64 hexadecimal digits, with commas between")));
            }
        }
        if (!keys.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "Ids of the keys for payloads: {0} encrypts, {1} decrypt", key == null ? "none" : key.id(),
                keys.stream().map(EncryptionKey::id).toList());
        }
    }

    /** The ids of all keys. The one that encrypts is the first. */
    public List<String> keyIds() {
        return keys.stream().map(EncryptionKey::id).toList();
    }

    /** Whether the settings name more than one key. */
    public boolean hasSeveralKeys() {
        return keys.size() > 1;
    }

    /** Whether there is a key that encrypts. */
    public boolean isActive() {
        return key != null;
    }

    /**
     * Encrypts a payload for its place.
     *
     * @throws MissingKeyRefusal if this node has no key. All that store payloads rely on this, and never fall back to plain text
     */
    public String encrypt(byte[] payload, Place place) {
        if (key == null) {
            Refusal refusal = new MissingKeyRefusal(place.queue());
            refusals.add(refusal.getMessage(), null);
            throw refusal;
        }
        CallMemory.takeTwice(payload.length, "is encrypted");
        try {
            return key.encrypt(payload, place.bytes()).text();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a payload cannot be encrypted", e);
        }
    }

    /** Decrypts a stored payload. If it belongs to another key or place, or if it was changed, this reports it and returns nothing. */
    public Optional<byte[]> decrypt(String stored, Place place) {
        Optional<Envelope> envelope = Envelope.parse(stored);
        Optional<byte[]> payload = envelope.flatMap(found -> open(found, place));
        if (payload.isEmpty()) {
            unreadable.add(place.tenant(), place.queue(), place.messageId(), whyUnreadable(stored));
        }
        return payload;
    }

    private Optional<byte[]> open(Envelope envelope, Place place) {
        return keys.stream().flatMap(candidate -> candidate.decrypt(envelope, place.bytes()).stream()).findFirst();
    }

    /** Whether a text that is stored as plain is really an envelope: it decrypts at this place, or names a key that is missing. */
    public boolean isEnvelope(String text, Place place) {
        return Envelope.parse(text)
            .filter(found -> found.keyId().filter(id -> !keyIds().contains(id)).isPresent() || open(found, place).isPresent()).isPresent();
    }

    /** What to tell a person of a stored payload that does not decrypt. */
    public String whyUnreadable(String stored) {
        return Envelope.parse(stored).map(this::whyUnreadable).orElse(CHANGED);
    }

    private String whyUnreadable(Envelope envelope) {
        return envelope.keyId()
            .map(id -> keyIds().contains(id) ? CHANGED
                : "Add the key with the id " + id + " to LOCKSTEP_DECRYPTION_KEYS")
            .orElse("An earlier release wrote it; add the key of that time to LOCKSTEP_DECRYPTION_KEYS");
    }

    /** For each queue of the tenant with a payload that this node could not decrypt in the last hour: which one, and what helps. */
    public Map<String, String> unreadable(UUID tenant) {
        return unreadable.of(tenant);
    }

    /** What a consumer gets of a stored payload: JSON text, or nothing if it does not {@link #decrypt}. */
    public Optional<String> decryptForConsumer(String stored, Place place) {
        return decrypt(stored, place).map(PayloadText::of);
    }

    /** The same for those who only browse, and are shown the envelope if it does not decrypt. */
    public String decryptJson(String stored, Place place) {
        return decryptForConsumer(stored, place).orElse(stored);
    }
}
