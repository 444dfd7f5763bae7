package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.security.PayloadCipher.Place;
import dev.lockstep.testing.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several keys, and payloads that none of them opens. */
class PayloadKeysTest {
    private static final String OLD = "01".repeat(32);
    private static final String OLD_ID = "72cd6e84";
    private static final String NEW = "02".repeat(32);
    private static final UUID TENANT = new UUID(0, 1);
    private static final Place PLACE = in("orders");

    private static Place in(String queue) {
        return new Place(TENANT, queue, "p", new UUID(0, 2));
    }

    private static PayloadCipher with(String key, String further) {
        return new PayloadCipher(Settings.of(Map.of("LOCKSTEP_ENCRYPTION_KEY", key, "LOCKSTEP_DECRYPTION_KEYS", further)));
    }

    private static String seven(PayloadCipher cipher) {
        return cipher.encrypt(new byte[] {'7'}, PLACE);
    }

    @Test
    void aPayloadNamesItsFormatAndKey() {
        assertEquals("LS03" + OLD_ID, Json.read(seven(with(OLD, NEW))).get("iv").asText().substring(0, 12));
    }

    @Test
    void nodesReadEachOtherInEveryStepOfARotation() {
        PayloadCipher[] steps = {with(OLD, ""), with(OLD, NEW), with(NEW, "03".repeat(32) + ", " + OLD), with(NEW, "")};
        for (int i = 1; i < steps.length; i++) {
            assertEquals("7", steps[i].decryptJson(seven(steps[i - 1]), PLACE));
            assertEquals("7", steps[i - 1].decryptJson(seven(steps[i]), PLACE));
            assertEquals(Map.of(), steps[i].unreadable(TENANT));
        }
    }

    @Test
    void furtherKeysOnlyDecrypt() {
        assertFalse(with("", OLD).isActive());
        assertEquals("7", with("", OLD).decryptJson(seven(with(OLD, "")), PLACE));
    }

    @Test
    void theKeyOfTheEmbeddedDatabaseEncryptsUntilAnotherIsGiven(@TempDir Path folder) throws IOException {
        Optional<Path> file = Optional.of(Files.writeString(folder.resolve("key"), OLD));
        PayloadCipher alone = new PayloadCipher(Settings.of(Map.of()), file);
        PayloadCipher given = new PayloadCipher(Settings.of(Map.of("LOCKSTEP_ENCRYPTION_KEY", NEW)), file);

        assertEquals('7', given.decrypt(seven(alone), PLACE).orElseThrow()[0]);
        assertEquals('7', with(NEW, "").decrypt(seven(given), PLACE).orElseThrow()[0]);
        assertThrows(IllegalStateException.class,
            () -> new PayloadCipher(Settings.of(Map.of("LOCKSTEP_ENCRYPTION_REQUIRED", "true")), file));

        Files.writeString(file.get(), OLD.substring(1));
        String damaged = assertThrows(IllegalStateException.class, () -> new PayloadCipher(Settings.of(Map.of()), file)).getMessage();
        assertTrue(damaged.contains(file.get().toString()) && !damaged.contains(OLD.substring(1)), damaged);
    }

    @Test
    void countsAKeyOnce() {
        assertFalse(with(OLD, OLD).hasSeveralKeys());
        assertTrue(with(OLD, NEW).hasSeveralKeys());
    }

    @Test
    void refusesAnInvalidFurtherKeyWithoutShowingIt() {
        String refusal = assertThrows(IllegalStateException.class, () -> with(NEW, OLD.substring(1))).getMessage();

        assertTrue(refusal.contains("LOCKSTEP_DECRYPTION_KEYS") && !refusal.contains("0101"), refusal);
    }

    @Test
    void tellsAMissingKeyFromACopiedPayload() {
        PayloadCipher cipher = with(NEW, "");
        cipher.decrypt(seven(with(OLD, "")), PLACE);
        cipher.decrypt(seven(cipher), in("other"));

        assertTrue(cipher.unreadable(TENANT).get("orders").contains("the id " + OLD_ID));
        assertTrue(cipher.unreadable(TENANT).get("other").contains("copied"));
        assertEquals(Map.of(), cipher.unreadable(new UUID(0, 9)));
    }

    @Test
    void remembersTheLatestQueuesForAnHour() {
        AtomicLong now = new AtomicLong();
        UnreadablePayloads unreadable = new UnreadablePayloads(now::get);
        for (int i = 0; i <= UnreadablePayloads.MAX_QUEUES; i++) {
            PayloadCipher.Place place = in("q" + i);
            unreadable.add(place.tenant(), place.queue(), place.messageId(), "no key");
        }
        now.set(UnreadablePayloads.REMEMBERED.toNanos());
        assertEquals(UnreadablePayloads.MAX_QUEUES, unreadable.of(TENANT).size());
        assertFalse(unreadable.of(TENANT).containsKey("q0"));

        now.incrementAndGet();
        assertEquals(Map.of(), unreadable.of(TENANT));
    }
}
