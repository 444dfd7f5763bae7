package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.testing.CitusCluster;
import java.sql.Connection;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Citus refuses an update that applies a stable function to a column, as the sum of an instant and an interval does. A subquery with
 * {@code offset 0} may compute the same. No pattern finds all of these, so Citus is asked. Only the profile {@code citus} runs this.
 */
class UpdatesOnCitus {
    private static final Pattern WHOLE_UPDATE = Pattern.compile("(?!.*%s).*\\b(update|delete from) lockstep\\..*", Pattern.DOTALL);
    private static final Pattern ARRAYS =
        Pattern.compile("unnest\\([?, ]+\\)(\\s+(?:with ordinality\\s+)?(?:as )?\\w+\\s*\\(([^)]*)\\))");
    /** Only the running code knows the types of arrays, so here the names of their columns tell them. All others are numbers. */
    private static final Map<String, String> TYPES = Map.of(
        "tenant|token|holder|message_id|.*lease_id", "uuid", "(is|has)_.*|failed|given_up", "boolean",
        "due_at|ends_at|pushed_at", "timestamptz", ".*(group|name|key)|namespace|queue|error|detail|metadata|matches", "text");

    @Test
    void citusPlansEveryUpdateAndDeletion() throws ReflectiveOperationException, SQLException {
        CitusCluster cluster = new CitusCluster();
        cluster.createCell();
        cluster.distribute();
        new SchemaMigration(cluster.database().dataSource(), new Schema(Schema.IN_CODE), "the cluster").run(Duration.ofMinutes(1));
        Map<String, String> updates = PortableStatementsIT.statementsOfRepositories();
        updates.values().removeIf(WHOLE_UPDATE.asMatchPredicate().negate());
        // this part of two other statements cannot stand alone
        updates.remove(OpenMessageWriteRepository.class.getName() + ".END");
        assertTrue(updates.size() > 50);
        try (Connection connection = cluster.database().open()) {
            assertAll(updates.entrySet().stream()
                .map(update -> () -> assertDoesNotThrow(() -> explain(connection, update.getValue()), update.getKey())));
        }
    }

    private static void explain(Connection connection, String sql) throws SQLException {
        String typed = ARRAYS.matcher(sql).replaceAll(arrays -> Stream.of(arrays.group(2).split(","))
            .limit(arrays.group().chars().filter(c -> c == '?').count())
            .map(column -> "?::" + typeOf(column.strip()) + "[]").collect(Collectors.joining(", ", "unnest(", ")$1")));
        try (PreparedStatement statement = connection.prepareStatement("explain " + typed)) {
            ParameterMetaData parameters = statement.getParameterMetaData();
            for (int i = 1; i <= parameters.getParameterCount(); i++) {
                statement.setObject(i, valueOf(parameters.getParameterTypeName(i)), Types.OTHER);
            }
            statement.execute();
        }
    }

    private static String typeOf(String column) {
        return TYPES.keySet().stream().filter(column::matches).map(TYPES::get).findAny().orElse("bigint");
    }

    private static String valueOf(String type) {
        return switch (type) {
            case "uuid" -> UUID.randomUUID().toString();
            case "timestamptz" -> "now";
            default -> type.startsWith("_") ? "{}" : "1";
        };
    }
}
