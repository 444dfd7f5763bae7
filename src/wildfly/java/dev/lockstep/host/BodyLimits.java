package dev.lockstep.host;

import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The limits for the bodies of applications. JSON has a lower one, because its tree takes many times its length in the heap. */
@NullMarked
record BodyLimits(Limit general, Limit json) {
    static final String TOO_LONG = "The body is longer than ";
    private static final long DEFAULT = 64L << 20;
    /** The limit of a stock WildFly's listener. */
    private static final long MIN_JSON_BYTES = 10L << 20;
    private static final int HEAP_TO_JSON_RATIO = 64;

    /** @param setting the variable that raises the limit */
    record Limit(long bytes, String setting) {
        String refusal() {
            return TOO_LONG + bytes + " bytes (" + setting + ")";
        }
    }

    /** A setting is empty if the operator has not set it. An invalid one counts the same: Lockstep reports it when it starts. */
    static BodyLimits of(String generalSetting, String jsonSetting, long heap) {
        OptionalLong chosen = parse(generalSetting);
        Limit general = new Limit(chosen.orElse(DEFAULT), "LOCKSTEP_APPLICATION_MAX_BODY_BYTES");
        long json = parse(jsonSetting).orElse(chosen.orElse(Math.max(MIN_JSON_BYTES, heap / HEAP_TO_JSON_RATIO)));
        return new BodyLimits(general, json < general.bytes() ? new Limit(json, "LOCKSTEP_APPLICATION_MAX_JSON_BYTES") : general);
    }

    private static OptionalLong parse(String setting) {
        return setting.strip().matches("\\+?0*[1-9]\\d{0,17}") ? OptionalLong.of(Long.parseLong(setting.strip())) : OptionalLong.empty();
    }

    /** Frameworks read a body without a type as JSON, too. */
    Limit ofType(@Nullable String contentType) {
        return contentType == null || isJsonOrNone(contentType) ? json : general;
    }

    private static boolean isJsonOrNone(String contentType) {
        String type = contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        return type.isEmpty() || type.endsWith("/json") || type.endsWith("+json");
    }
}
