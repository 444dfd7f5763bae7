package dev.lockstep.message;

import static dev.lockstep.message.MessageSamples.message;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.message.NewMessage.Encryption;
import dev.lockstep.message.NewMessage.StoredPayload;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NewMessageTest {
    private static final PayloadCipher KEY = new PayloadCipher(Settings.of(Map.of(Setting.ENCRYPTION_KEY.property(), "a".repeat(64))));
    private static final PayloadCipher NO_KEY = new PayloadCipher(Settings.of(Map.of()));
    private static final UUID TENANT = new UUID(0, 1);
    private static final UUID ID = new UUID(0, 2);
    private static final PartitionName A = new PartitionName("q", "a");
    private static final PartitionName B = new PartitionName("q", "b");

    private static StoredPayload stored(Encryption encryption, boolean queueEncrypts, PayloadCipher cipher) {
        return new NewMessage(null, "q", "p", "t", MessageAttributes.NONE, "{\"a\":1}", encryption)
            .storedPayload(TENANT, ID, queueEncrypts, cipher);
    }

    private static void assertPlain(StoredPayload payload) {
        assertEquals(new StoredPayload("{\"a\":1}", false), payload);
    }

    private static void assertEncrypted(StoredPayload payload) {
        assertTrue(payload.encrypted());
        assertEquals("{\"a\":1}", KEY.decryptJson(payload.text(), new PayloadCipher.Place(TENANT, "q", "p", ID)));
        assertFalse(payload.text().contains("\"a\""));
    }

    @Test
    void takesTheProducerFromTheToken() {
        UUID traceId = UUID.randomUUID();
        NewMessage message = NewMessage.of(new Push("q", "a", "t", traceId, Json.checked("{}")), "sub", null);
        assertEquals("sub", message.attributes().producerSub());
        assertEquals(traceId, message.attributes().traceId());
    }

    @Test
    void usesItsIdAsTransactionIdIfItHasNone() {
        NewMessage identified = message("a", null).identified();
        assertEquals(7, identified.messageId().version());
        assertEquals(identified.messageId().toString(), identified.transactionId());
        assertEquals("t", message("a", "t").identified().transactionId());
        assertEquals(identified, identified.identified());
    }

    @Test
    void isEncryptedIfTheQueueEncryptsOrDidWhenATimerWasScheduled() {
        assertPlain(stored(Encryption.AS_QUEUE, false, KEY));
        assertEncrypted(stored(Encryption.AS_QUEUE, true, KEY));
        assertEncrypted(stored(Encryption.ALWAYS, false, KEY));
    }

    @Test
    void isRefusedWithoutAKeyUnlessItMayBePlain() {
        assertThrows(Refusal.class, () -> stored(Encryption.AS_QUEUE, true, NO_KEY));
        assertThrows(Refusal.class, () -> stored(Encryption.ALWAYS, false, NO_KEY));
        assertPlain(stored(Encryption.AS_QUEUE, false, NO_KEY));
    }

    @Test
    void isNotEncryptedTwice() {
        assertEquals(new StoredPayload("{\"a\":1}", true), stored(Encryption.DONE, true, KEY));
        assertEquals(new StoredPayload("{\"a\":1}", true), stored(Encryption.DONE, false, NO_KEY));
    }

    /** What was buffered in maintenance mode is encrypted already. */
    @Test
    void countsForTheValueOfAFieldAlsoIfItIsEncrypted() {
        StoredPayload buffered = stored(Encryption.AS_QUEUE, true, KEY);
        NewMessage encrypted = new NewMessage(ID, "q", "p", "t", MessageAttributes.NONE, buffered.text(), Encryption.DONE);
        NewMessage plain = message("q", "a", "t", "{\"a\":\"1\"}");
        assertEquals(plain.limitKey("/a", TENANT, ID, KEY), encrypted.limitKey("/a", TENANT, ID, KEY));
        assertNotEquals(plain.limitKey("/a", TENANT, ID, KEY), message("q", "a", "t", "{\"a\":2}").limitKey("/a", TENANT, ID, KEY));
        assertNull(plain.limitKey("/b", TENANT, ID, KEY));
    }

    @Test
    void measuresPayloadsAndTransactionIdsInBytes() {
        List<NewMessage> messages = List.of(message("q", "a", "\u00e9", "\"\u20ac\""), message("q", "a", "t", "12"));
        assertEquals(Set.of(), NewMessage.partitionsOver(10, messages));
        assertEquals(Set.of(A), NewMessage.partitionsOver(9, messages));
        assertEquals(Set.of(), NewMessage.partitionsOver(37, List.of(message("a", null))));
        assertEquals(Set.of(A), NewMessage.partitionsOver(36, List.of(message("a", null))));
    }

    @Test
    void measuresTextThatHasThreeBytesForEachCharacter() {
        List<NewMessage> messages = List.of(message("q", "a", "\u20ac".repeat(100), "\"" + "\u20ac".repeat(100) + "\""));
        assertEquals(Set.of(), NewMessage.partitionsOver(602, messages));
        assertEquals(Set.of(A), NewMessage.partitionsOver(601, messages));
    }

    @Test
    void measuresEachPartitionOnItsOwn() {
        List<NewMessage> messages = List.of(message("q", "a", "t", "123456"), message("q", "b", "t", "1"), message("r", "a", "t", "123456"),
            message("q", "b", "t", "123456"));
        assertEquals(Set.of(), NewMessage.partitionsOver(9, messages));
        assertEquals(Set.of(B), NewMessage.partitionsOver(8, messages));
        assertEquals(Set.of(A, B, new PartitionName("r", "a")), NewMessage.partitionsOver(6, messages));
    }
}
