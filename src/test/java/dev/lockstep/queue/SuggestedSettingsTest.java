package dev.lockstep.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files for Compose and Kubernetes delete nothing, until an operator uncomments their settings. */
class SuggestedSettingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "kubernetes.yaml"})
    void deleteWhatTheirCommentsSay(String file) throws IOException {
        String text = Files.readString(Path.of("server-config", file));
        assertFalse(settings(text).isGiven(Setting.QUEUE_DEFAULTS) || settings(text).isGiven(Setting.DEAD_LETTER_RETENTION_S));

        Settings chosen = settings(text.replaceAll("(?m)^( +)# (LOCKSTEP_|- |  value:)", "$1$2"));

        QueueDefaults defaults = new QueueDefaults();
        defaults.read(chosen);
        Map<String, Object> options = defaults.configured().values();
        assertEquals(true, options.get("retentionEnabled"));
        assertEquals(0L, options.get("retentionSeconds"));
        assertEquals(Duration.ofDays(7).toSeconds(), options.get("completedRetentionSeconds"));
        assertEquals(new RetryBackoff(1000, 2, 60_000, 0.1), options.get("retryBackoff"));
        assertEquals(Duration.ofDays(30).toSeconds(), chosen.number(Setting.DEAD_LETTER_RETENTION_S));
    }

    private static Settings settings(String yaml) throws IOException {
        JsonNode file = new YAMLMapper().readTree(yaml);
        Map<String, String> variables = new HashMap<>();
        file.at("/services/lockstep/environment").properties().forEach(one -> variables.put(one.getKey(), one.getValue().asText()));
        file.at("/spec/template/spec/containers/0/env").forEach(one -> variables.put(one.get("name").asText(), one.get("value").asText()));
        variables.keySet().removeIf(name -> name.endsWith("_FILE"));
        return Settings.of(variables);
    }
}
