package dev.lockstep.kv;

import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.KnownNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Pages of the keys of a namespace. */
@NullMarked
final class KvPages {
    private static final KnownNames FIELDS = KnownNames.of("field of this call's body", "namespace", "prefix", "after", "limit", "keysOnly",
        "includeExpired");

    private KvPages() {
    }

    /**
     * Which rows to show.
     *
     * @param prefix empty for the whole namespace
     * @param after the page starts behind this key; empty for the first page
     */
    record PageRequest(String namespace, String prefix, String after, int limit, boolean keysOnly, boolean includeExpired) {
        static PageRequest of(Map<String, JsonValue> body) {
            FIELDS.check(body);
            KvParser.Fields fields = new KvParser.Fields("", body);
            return new PageRequest(KvLimits.requireNamespace("", fields.text("namespace")), fields.keyPart("prefix"),
                    fields.keyPart("after"),
                fields.pageLimit(), fields.flagOrNull("keysOnly"), fields.flagOrNull("includeExpired"));
        }

        /** The rows that fit on the page: up to its limit, and up to the limit of what a call reads. */
        List<PageRow> shown(List<PageRow> rows) {
            long left = KvReads.MAX_BYTES;
            int end = 0;
            while (end < Math.min(rows.size(), limit) && left > 0) {
                left -= keysOnly ? 0 : rows.get(end).valueLength();
                end++;
            }
            return rows.subList(0, end);
        }
    }

    /**
     * A row of a page before its value is read.
     *
     * @param valueLength in characters
     */
    public record PageRow(String key, Integer valueLength, Long version, @Nullable Instant expiresAt, Instant updatedAt, Boolean expired) {
    }
}
