package dev.lockstep.platform.configuration;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingTextTest {
    @ParameterizedTest
    @EnumSource(Setting.class)
    void readsEachSettingFromItsVariablesAsAnEnvFileLeavesThem(Setting setting) {
        Setting.Shape shape = setting.shape();
        String value = switch (shape.kind()) {
            case NUMBER -> Long.toString(shape.maximum());
            case FLAG -> Boolean.toString(!Boolean.parseBoolean(shape.fallback()));
            default -> shape.choices().isEmpty() ? "other" : shape.choices().get(1);
        };
        Stream.concat(Stream.of(setting.environmentVariable()), setting.aliases().stream()).forEach(name -> {
            for (String form : List.of("%s", "%s\r", "\"%s\"", "'%s'\r")) {
                assertEquals(value, Settings.of(Map.of(name, form.formatted(value))).text(setting), name);
            }
        });
    }

    @Test
    void removesOnlyOnePairOfQuotes() {
        assertEquals(List.of("\"a\"", "\"a'", "\"", " a "), Stream.of("'\"a\"'", "\"a'", "\"", " a ").map(SettingText::unwrapped).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres://app:hush@db/shop", "jdbc:postgresql://app:hush@db/shop", "jdbc:postgresql://db?password=hush",
        "jdbc:postgresql://db:65536/shop?password=hush", "jdbc:postgresql://db:0/shop?password=hush", "host=db password=hush",
        "jdbc:postgresql://db/shop?password=hush%", "https://app:a/b@hush@id.example/keys?api_key=hush"})
    void neverQuotesThePasswordOfAnAddress(String url) {
        Settings settings = Settings.of(Map.of("LOCKSTEP_PG_URL", url));
        assertFalse(assertThrows(IllegalStateException.class, () -> DatabaseAddress.check(settings)).getMessage().contains("hush"));
        assertFalse(SettingText.withoutCredentials(url).contains("hush"));
    }

    @Test
    void refusesAUrlAsHost() {
        Settings settings = Settings.of(Map.of("PG_HOST", "postgres://app:hush@db/shop"));
        assertTrue(assertThrows(IllegalStateException.class, () -> DatabaseAddress.check(settings)).getMessage().endsWith("PG_URL"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "/", "//db/", "//a:1,b:65535/shop?user=a@b&sslrootcert=/a%20b", "//[::1]:5432/shop", "//?service=s"})
    void acceptsTheUrlsOfTheDriver(String rest) {
        assertDoesNotThrow(() -> DatabaseAddress.check(Settings.of(Map.of("LOCKSTEP_PG_URL", "jdbc:postgresql:" + rest))));
    }
}
