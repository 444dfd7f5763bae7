package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unknown setting stops the start, so every name of every release stays known. */
class ReleasedSettingsTest {
    @Test
    void keepsEveryName() throws IOException {
        new Baseline("settings.txt").assertKeptBy(Stream.of(Setting.values()).flatMap(setting -> setting.names().stream()).toList());
    }

    @ParameterizedTest
    @CsvSource({"lockstep.hints, NOTIFICATIONS, false", "lockstep.sweeper.max-attempts, TIMER_MAX_ATTEMPTS, 7",
        "lockstep.sweeper.backoff-min-ms, TIMER_BACKOFF_MIN_MS, 7", "lockstep.sweeper.backoff-max-ms, TIMER_BACKOFF_MAX_MS, 7000",
        "lockstep.sweeper.transient-backoff-ms, TIMER_TRANSIENT_BACKOFF_MS, 7", "lockstep.embedded, EMBEDDED, false",
        "lockstep.embedded.port, EMBEDDED_PORT, 7", "lockstep.data-dir, DATA_DIR, elsewhere"})
    void namesOfTheFirstReleaseSetTheirValues(String name, Setting setting, String value) {
        String variable = name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);

        assertEquals(value, Settings.of(Map.of(name, value)).text(setting));
        assertEquals(value, Settings.of(Map.of(variable, value)).text(setting));
    }

    @ParameterizedTest
    @CsvSource({"LOCKSTEP_TIMERS_MAX_ATTEMPTS, LOCKSTEP_SWEEPER_MAX_ATTEMPTS", "LOCKSTEP_SWEEPER_MAX_ATTEMPTS, QUEEN_SWEEPER_MAX_ATTEMPTS"})
    void aFormerNameCountsAfterTheNameAndBeforeTheAliases(String winner, String loser) {
        assertEquals(1, Settings.of(Map.of(winner, "1", loser, "2")).number(Setting.TIMER_MAX_ATTEMPTS));
    }
}
