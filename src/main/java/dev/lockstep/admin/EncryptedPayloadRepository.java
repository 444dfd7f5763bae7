package dev.lockstep.admin;

import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Counts the encrypted payloads of a cell by their keys. */
@NullMarked
@ApplicationScoped
public class EncryptedPayloadRepository extends PipelineRepository {
    private static final int PAGE = 5000;
    private static final String KEY_ID = "substring(payload from '" + PayloadCipher.STORED_KEY_ID + "')";

    /** One statement, because payloads move between these tables. */
    private static final String WAITING = """
        select source, %s as key_id, count(*) as payloads
        from (select 'timer' as source, encode(payload, 'escape') as payload from lockstep.timer where encrypted
              union all select 'buffered_message', payload from lockstep.buffered_message where encrypted
              union all select 'delayed_message', payload from lockstep.delayed_message where encrypted) w
        group by 1, 2""".formatted(KEY_ID);

    /** Each group of rows says where its last one is. */
    private static final String MESSAGES = """
        select encrypted, case when encrypted then %s end as key_id, count(*) as payloads, max(place) as last
        from (select encrypted, payload, array[partition_id, message_offset] as place from lockstep.message
              where (partition_id, message_offset) > (?, ?) order by partition_id, message_offset limit %d) page
        group by 1, 2 order by last""".formatted(KEY_ID, PAGE);
    private static final String ARCHIVE = """
        select encrypted, case when encrypted then %s end as key_id, count(*) as payloads, max(place) as last
        from (select encrypted, payload, array[id] as place from lockstep.message_archive where id > ? order by id limit %d) page
        group by 1, 2 order by last""".formatted(KEY_ID, PAGE);
    private static final String DEAD_LETTERS = """
        select encrypted, case when encrypted then %s end as key_id, count(*) as payloads, max(place) as last
        from (select encrypted, payload, array[id] as place from lockstep.dead_letter where id > ? order by id limit %d) page
        group by 1, 2 order by last""".formatted(KEY_ID, PAGE);

    /** The tables that may be too large for one statement, in the order in which a payload comes to them. */
    enum Large {
        MESSAGE("message", MESSAGES, List.of(Long.MIN_VALUE, Long.MIN_VALUE)),
        MESSAGE_ARCHIVE("message_archive", ARCHIVE, List.of(Long.MIN_VALUE)),
        DEAD_LETTER("dead_letter", DEAD_LETTERS, List.of(new UUID(0, 0)));

        private final String table;
        private final String sql;
        @SuppressWarnings("ImmutableEnumChecker") // made by List.of
        private final List<Object> start;

        Large(String table, String sql, List<Object> start) {
            this.table = table;
            this.sql = sql;
            this.start = start;
        }
    }

    /** The key has no id in formats 1 and 2. */
    record Count(String table, @Nullable String keyId, long payloads) {
    }

    /** {@code end} is null behind the last page. */
    record CountedPage(List<Count> counts, @Nullable List<Object> end) {
    }

    private record Group(boolean isEncrypted, Count count, List<Object> last) {
    }

    /** Those that are no message yet. */
    List<Count> countWaiting() {
        return search(WAITING, row -> new Count(row.getString("source"), row.getString("key_id"), row.getLong("payloads"))).list();
    }

    /** Counts the page behind the end of another, or the first one. */
    CountedPage count(Large large, @Nullable List<Object> after) {
        List<Group> groups = select(large.sql, row -> new Group(row.getBoolean("encrypted"),
                new Count(large.table, row.getString("key_id"), row.getLong("payloads")),
                List.of((Object[]) row.getArray("last").getArray())),
            (after == null ? large.start : after).toArray()).list();
        return new CountedPage(groups.stream().filter(Group::isEncrypted).map(Group::count).toList(),
            groups.isEmpty() ? null : groups.getLast().last());
    }
}
