package dev.lockstep.queue;

import static dev.lockstep.platform.error.Refusal.require;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.SettingCheck;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The options that the operator has chosen for new queues. Whatever cannot be used as it is stops the start. */
@NullMarked
@ServerWide
@ApplicationScoped
public class QueueDefaults implements SettingCheck {
    /** Handlers, timers and buffered pushes look at these before their queue exists. */
    private static final Set<String> ONLY_BY_CONFIGURE = Set.of("ordered", "encryptionEnabled", "namespace", "task");

    private final Map<String, Object> chosen = new TreeMap<>();

    @Override
    public void checkSetting() {
        // creates this bean, which checks the setting
    }

    @Inject
    void read(Settings settings) {
        if (settings.isGiven(Setting.QUEUE_DEFAULTS)) {
            try {
                List<String> warnings = Warnings.of(() -> parse(settings.text(Setting.QUEUE_DEFAULTS)));
                require(warnings.isEmpty(), String.join(". ", warnings));
            } catch (Refusal e) {
                throw new IllegalStateException(Setting.QUEUE_DEFAULTS.environmentVariable() + " is refused: " + e.getMessage(), e);
            }
        }
    }

    private void parse(String text) {
        JsonValue object = JsonBody.parse(text.getBytes(StandardCharsets.UTF_8), 1, ErrorCode.BAD_REQUEST);
        require(object.is(JsonValue.Kind.OBJECT), "it must be a JSON object");
        ONLY_BY_CONFIGURE.forEach(name -> require(object.field(name) == null, name + " must be configured for each queue"));
        OptionWarnings.NAMES.check(object);
        chosen.putAll(QueueOptions.parse(object, QueueOptions.configured()));
        OptionWarnings.ofQueue(chosen.keySet(), configured());
    }

    /** The options of a queue that configure creates, and to which it resets. */
    QueueOptions configured() {
        return QueueOptions.configured().with(chosen);
    }

    /** Whether these are the options of a queue that a push or a pop has created. It may have inherited its encryption. */
    boolean areOfPush(QueueOptions options) {
        return new QueueOptions().with(chosen).with(Map.of("encryptionEnabled", options.encryptionEnabled())).values()
            .equals(options.values());
    }

    /** The chosen options as their columns hold them. */
    Map<String, @Nullable Object> columns() {
        Map<String, @Nullable Object> columns = new TreeMap<>();
        chosen.forEach((name, value) -> columns.put(column(name),
            value instanceof RetryBackoff backoff ? new RetryBackoff.AsText().convertToDatabaseColumn(backoff) : value));
        return columns;
    }

    static String column(String option) {
        return option.replaceAll("(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }
}
