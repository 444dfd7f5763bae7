package dev.lockstep.platform.configuration;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LauncherSettingsTest {
    @Test
    void refusesPlainHttpWhenTlsIsConfigured() {
        Settings settings = Settings.of(Map.of("LOCKSTEP_TLS_KEY_STORE", "lockstep.p12"));

        assertThrows(IllegalStateException.class, () -> LauncherSettings.check(settings, false));
        assertDoesNotThrow(() -> LauncherSettings.check(settings, true));
    }
}
