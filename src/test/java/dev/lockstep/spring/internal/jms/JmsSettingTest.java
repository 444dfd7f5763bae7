package dev.lockstep.spring.internal.jms;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class JmsSettingTest {
    @Test
    void refusesOnlyASpringBootBefore35() {
        List.of("2.7.18", "3.1.0", "3.4.13").forEach(old -> assertThrows(IllegalStateException.class,
            () -> JmsSetting.requireSupported(old)));
        List.of("3.5.0", "3.10.1", "4.0.0-RC1", "10.0.0").forEach(current ->
            assertDoesNotThrow(() -> JmsSetting.requireSupported(current)));
    }
}
