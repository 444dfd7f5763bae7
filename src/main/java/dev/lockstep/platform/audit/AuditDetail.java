package dev.lockstep.platform.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The column {@code detail} of an entry. The count comes first, because the request may be cut off.
 *
 * @param count how many things the call has cancelled, deleted, replayed, skipped or saved
 * @param request its query and body; empty without them
 */
@NullMarked
record AuditDetail(OptionalLong count, String request) {
    /** The fields in which responses count. */
    private static final List<String> COUNTS = List.of("cancelled", "purged", "deleted", "done", "skipped");
    /** No query and no JSON begins like this. */
    private static final Pattern COUNT = Pattern.compile("count=([0-9]{1,18}) ?");

    static AuditDetail of(String request, JsonNode response) {
        if (response.has("outcome") || response.has("found")) {
            return ofOne("cancelled".equals(response.path("outcome").textValue()) || response.path("found").booleanValue(), request);
        }
        if (response.has("applied") || response.has("kvReason")) {
            return ofOne(response.path("applied").booleanValue(), request);
        }
        if (response.has("timerKey")) {
            return ofOne(!"absent".equals(response.path("status").textValue()), request);
        }
        return new AuditDetail(COUNTS.stream().map(response::path).filter(JsonNode::isIntegralNumber).mapToLong(JsonNode::longValue)
            .findFirst(), request);
    }

    private static AuditDetail ofOne(boolean hasChanged, String request) {
        return new AuditDetail(OptionalLong.of(hasChanged ? 1 : 0), request);
    }

    static AuditDetail ofColumn(@Nullable String stored) {
        String text = stored == null ? "" : stored;
        Matcher count = COUNT.matcher(text);
        return count.lookingAt() ? new AuditDetail(OptionalLong.of(Long.parseLong(count.group(1))), text.substring(count.end()))
            : new AuditDetail(OptionalLong.empty(), text);
    }

    String column() {
        return count.isPresent() ? "count=" + count.getAsLong() + " " + request : request;
    }
}
