package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares what the server says of its encryption keys with a search of all tables, in the data of format 3. */
final class StoredKeys {
    /** That of {@link ReleasedData#KEY}. */
    private static final String ID = "72cd6e84";
    static final String SECOND_ID = "75877bb4";
    private static final String ROUTE = "/api/v1/system/encryption-keys";

    private StoredKeys() {
    }

    /** @param hasSecondKey whether the server also has {@link ReleasedData#SECOND_KEY}, which only one message still needs */
    static void assertAllAreCounted(Http http, TestDatabase database, boolean hasSecondKey) {
        // the release has archived nothing encrypted; the copies fill more than one page
        database.execute("""
            insert into lockstep.message_archive (tenant, queue_name, partition_name, partition_id, message_offset, consumer_group,
                message_id, transaction_id, encrypted, payload, message_created_at)
            select ?::uuid, 'copies', 'p', 0, i, 'g', message_id, 't', true, case i when 1 then '{"iv":"of format 2"}'
                when 2 then replace(payload, ?, '0000aaaa') else payload end, now()
            from (select * from lockstep.message where encrypted and payload ~ ? limit 1) m, generate_series(1, 6000) i""",
            ReleasedData.TENANT, ID, ID);
        database.execute("""
            insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, encrypted, payload, created_at)
            select -id % 2, id, message_id, 't', true, payload, now() from lockstep.message_archive where message_offset > 2""");
        database.execute("""
            insert into lockstep.dead_letter (id, queue_id, partition_id, message_offset, consumer_group, message_id, transaction_id,
                encrypted, payload, message_created_at, error, retry_count)
            select gen_random_uuid(), (select min(id) from lockstep.queue), 0, -1, 'copies', message_id, 't', true, payload, now(), 'e', 0
            from lockstep.message_archive where message_offset > 2 and encrypted""");
        Map<String, Long> found = search(database);
        assertTrue(found.keySet().containsAll(database.texts(
            "select table_name from information_schema.columns where table_schema = 'lockstep' and column_name = 'encrypted'")),
            "Give each table with encrypted data a row here: " + found);

        JsonNode response = http.get(ROUTE).json();
        database.execute("delete from lockstep.dead_letter where consumer_group = 'copies'");

        Map<String, Long> counted = new TreeMap<>();
        response.at("/keys/0/tables").forEachEntry((table, count) -> counted.put(table, count.asLong()));
        assertEquals(found, counted);
        List<String> keys = new ArrayList<>(List.of(ID + " encrypts " + found.values().stream().mapToLong(Long::longValue).sum(),
            "0000aaaa missing 1"));
        if (hasSecondKey) {
            keys.add(1, SECOND_ID + " decrypts 1");
        }
        assertEquals(keys, response.get("keys").valueStream()
            .map(key -> key.get("id").asText() + " " + key.get("use").asText() + " " + key.get("payloads")).toList());
        assertEquals(1, response.get("withoutKeyId").asInt());
        assertEquals(403, http.send("GET", ROUTE, null, Map.of("x-queen-tenant", ReleasedData.TENANT)).status());
    }

    /** How many rows of each table name the key in any column. */
    private static Map<String, Long> search(TestDatabase database) {
        Map<String, Long> found = new TreeMap<>();
        for (String table : database.texts("select tablename from pg_tables where schemaname = 'lockstep'")) {
            found.put(table, database.number("select count(*) from lockstep." + table + " t where t::text ~ (? || '|' || "
                + "encode(convert_to(?, 'UTF8'), 'hex'))", "LS03" + ID, "LS03" + ID));
        }
        found.values().removeIf(count -> count == 0);
        return found;
    }
}
