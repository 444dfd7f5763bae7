package dev.lockstep.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueDefaultsTest {
    private final QueueDefaults defaults = new QueueDefaults();

    @Test
    void changesNothingWithoutTheSetting() {
        defaults.read(Settings.of(Map.of()));
        assertEquals(Map.of(), defaults.columns());
        assertEquals(QueueOptions.configured().values(), defaults.configured().values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"leaseTime=5", "[]", "{'leasTime':5}", "{'leaseTime':'5'}", "{'leaseTime':-1}", "{'retentionSeconds':5}",
        "{'ordered':false}", "{'encryptionEnabled':true}", "{'namespace':'a'}", "{'ttl':5}"})
    void refusesWhatWouldNotWorkAsItIsWritten(String text) {
        Settings settings = Settings.of(Map.of("LOCKSTEP_QUEUE_DEFAULTS", text.replace('\'', '"')));
        String message = assertThrows(IllegalStateException.class, () -> defaults.read(settings)).getMessage();
        assertTrue(message.startsWith("LOCKSTEP_QUEUE_DEFAULTS is refused: "), message);
    }
}
