package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.PayloadCipher.Place;
import dev.lockstep.testing.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PayloadCipherTest {
    private static final String KEY = "00112233445566778899aabbccddeeff00112233445566778899AABBCCDDEEFF";
    private static final UUID TENANT = new UUID(0, 1);
    private static final UUID MESSAGE = new UUID(0, 2);
    private static final Place PLACE = new Place(TENANT, "orders", "p", MESSAGE);

    private static PayloadCipher with(String key) {
        return new PayloadCipher(Settings.of(Map.of(Setting.ENCRYPTION_KEY.property(), key)));
    }

    private static String encrypted(PayloadCipher cipher, String text) {
        return cipher.encrypt(text.getBytes(StandardCharsets.UTF_8), PLACE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\":1}", "\"caf\u00e9 \ud83d\udd12\"", "\"\\u0000\"", "1e400", "null"})
    void decryptsWhatItEncrypted(String payload) {
        PayloadCipher cipher = with(KEY);
        String stored = encrypted(cipher, payload);

        assertFalse(stored.contains(payload));
        assertEquals(payload, cipher.decryptJson(stored, PLACE));
    }

    @Test
    void tellsAnEnvelopeFromAPayload() {
        PayloadCipher cipher = with(KEY);
        String stored = encrypted(cipher, "1");

        assertTrue(cipher.isEnvelope(stored, PLACE));
        assertTrue(with("09".repeat(32)).isEnvelope(stored, PLACE));
        assertFalse(cipher.isEnvelope(stored, new Place(TENANT, "copies", "p", MESSAGE)));
        for (String payload : List.of("1", "null", "{}", "[]", "\"text\"", "{\"encrypted\":\"AAAA\"}", "{\"encrypted\":true,\"iv\":{}}")) {
            assertFalse(cipher.isEnvelope(payload, PLACE), payload);
        }
    }

    @Test
    void doesNotDecryptAtAnotherPlace() {
        PayloadCipher cipher = with(KEY);
        String stored = encrypted(cipher, "{\"a\":1}");

        for (Place other : List.of(new Place(new UUID(0, 9), "orders", "p", MESSAGE), new Place(TENANT, "mine", "p", MESSAGE),
                new Place(TENANT, "orders", "q", MESSAGE), new Place(TENANT, "orders", "p", new UUID(0, 9)),
                new Place(TENANT, "order", "sp", MESSAGE))) {
            assertEquals(stored, cipher.decryptJson(stored, other), other.toString());
        }
    }

    /** Stored payloads must stay readable, so their format must not change. */
    @Test
    void writesAes256GcmWithThePlaceAsAssociatedData() throws Exception {
        JsonNode json = Json.read(encrypted(with(KEY), "{\"a\":1}"));
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(HexFormat.of().parseHex(KEY), "AES"), new GCMParameterSpec(128, bytes(json, "iv")));
        cipher.updateAAD((TENANT + "\0orders\0p\0" + MESSAGE).getBytes(StandardCharsets.UTF_8));
        cipher.update(bytes(json, "encrypted"));

        assertEquals("{\"a\":1}", new String(cipher.doFinal(bytes(json, "authTag")), StandardCharsets.UTF_8));
        assertEquals(3, json.size());
    }

    private static byte[] bytes(JsonNode json, String field) {
        return Base64.getDecoder().decode(json.get(field).asText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"encrypted", "iv", "authTag"})
    void doesNotDecryptAChangedPayload(String field) {
        PayloadCipher cipher = with(KEY);
        JsonNode json = Json.read(encrypted(cipher, "{\"a\":1}"));
        byte[] changed = bytes(json, field);
        changed[0] ^= 1;
        String stored = json.toString().replace(json.get(field).asText(), Base64.getEncoder().encodeToString(changed));

        assertEquals(stored, cipher.decryptJson(stored, PLACE));
    }

    @Test
    void usesANewNonceEachTime() {
        PayloadCipher cipher = with(KEY);

        assertNotEquals(encrypted(cipher, "1"), encrypted(cipher, "1"));
    }

    @Test
    void returnsTheStoredTextAfterTheKeyHasChanged() {
        String stored = encrypted(with(KEY), "{\"a\":1}");

        assertEquals(stored, with("f".repeat(64)).decryptJson(stored, PLACE));
        assertEquals(stored, with("").decryptJson(stored, PLACE));
        assertEquals("{\"a\":1}", with(KEY).decryptJson(stored, PLACE));
    }

    @Test
    void returnsAPayloadThatIsNotJsonAsAString() {
        PayloadCipher cipher = with(KEY);
        String stored = encrypted(cipher, "no json");

        assertEquals("\"no json\"", cipher.decryptJson(stored, PLACE));
        assertArrayEquals("no json".getBytes(StandardCharsets.UTF_8), cipher.decrypt(stored, PLACE).orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "null", "[]", "1", "not json", "{\"encrypted\":\"AA==\",\"iv\":\"AA==\"}",
        "{\"encrypted\":\"AA==\",\"iv\":\"AA==\",\"authTag\":\"AA==\"}", "{\"encrypted\":\"AA==\",\"iv\":\"\",\"authTag\":\"AAAAAAAAAAAAAAAAAAAAAA==\"}",
        "{\"encrypted\":\"?\",\"iv\":\"AA==\",\"authTag\":\"AAAAAAAAAAAAAAAAAAAAAA==\"}"})
    void returnsTextThatIsNotEncrypted(String text) {
        assertEquals(text, with(KEY).decryptJson(text, PLACE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"00112233", "0011223344556677-899aabbccddeeff00112233445566778899aabbccddeeff0",
        "g0112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"})
    void refusesToStartWithAMalformedKey(String key) {
        String message = assertThrows(IllegalStateException.class, () -> with(key)).getMessage();
        assertTrue(message.contains("LOCKSTEP_ENCRYPTION_KEY") && !message.contains(key), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "   "})
    void startsWithoutAKeyButEncryptsNothing(String key) {
        PayloadCipher cipher = with(key);
        assertFalse(cipher.isActive());
        assertEquals(503, assertThrows(Refusal.class, () -> cipher.encrypt(new byte[] {1}, PLACE)).code().status());
    }

    @Test
    void acceptsWhitespaceAroundTheKey() {
        assertTrue(with(KEY + "\n").isActive());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no key", KEY + "0"})
    void refusesToStartWithoutAValidKeyIfEncryptionIsRequired(String key) {
        Settings settings = Settings.of(Map.of("LOCKSTEP_ENCRYPTION_REQUIRED", "true", "LOCKSTEP_ENCRYPTION_KEY", key,
            "LOCKSTEP_DECRYPTION_KEYS", KEY));

        String message = assertThrows(IllegalStateException.class, () -> new PayloadCipher(settings)).getMessage();
        assertTrue(message.contains("LOCKSTEP_ENCRYPTION_KEY") && !message.contains(KEY), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {KEY, "\ufeff" + KEY + "\r\n"})
    void takesKeysAsAnEditorHasSavedThem(String key) {
        PayloadCipher cipher = new PayloadCipher(Settings.of(Map.of("LOCKSTEP_ENCRYPTION_REQUIRED", "true", "LOCKSTEP_ENCRYPTION_KEY", key,
            "LOCKSTEP_DECRYPTION_KEYS", key)));

        assertEquals("1", with(KEY).decryptJson(encrypted(cipher, "1"), PLACE));
    }
}
