package dev.lockstep.released;

import dev.lockstep.platform.configuration.Setting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An unknown setting stops the start, so every name of every release stays known. */
class ReleasedSettingsTest {
    @Test
    void keepsEveryName() throws IOException {
        List<String> names = new ArrayList<>();
        for (Setting setting : Setting.values()) {
            names.addAll(List.of(setting.property(), setting.environmentVariable()));
            names.addAll(setting.aliases());
        }
        new Baseline("settings.txt").assertKeptBy(names);
    }
}
