package dev.lockstep.platform.database;

import jakarta.persistence.Column;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Table;
import jakarta.persistence.metamodel.Attribute;
import jakarta.persistence.metamodel.EmbeddableType;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.ManagedType;
import java.lang.reflect.AnnotatedElement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The tables and columns that Lockstep's entities map. They are compared by name, because a restore or a move changes their OIDs. */
@NullMarked
final class NeededColumns {
    private static final String STORED = """
        select t.name, array(select attname::text from pg_attribute where attnum > 0
            and attrelid = (select oid from pg_class where relname = t.name and relnamespace = n.oid)) as columns
        from unnest(?::name[]) as t (name) left join pg_namespace n on n.nspname = ?""";

    private final Map<String, List<String>> byTable = new TreeMap<>();

    NeededColumns(EntityManagerFactory entities) {
        for (EntityType<?> entity : entities.getMetamodel().getEntities()) {
            Table table = entity.getJavaType().getAnnotation(Table.class);
            // an application that is packed into the WAR has its entities in the same unit
            if (table != null && table.schema().equals(Schema.IN_CODE) && entity.getJavaType().getName().startsWith("dev.lockstep.")) {
                byTable.put(table.name(), columnsOf(entity).sorted().toList());
            }
        }
    }

    private static Stream<String> columnsOf(ManagedType<?> type) {
        return type.getSingularAttributes().stream().flatMap(attribute ->
            attribute.getType() instanceof EmbeddableType<?> embedded ? columnsOf(embedded) : Stream.of(columnOf(attribute)));
    }

    /** Follows the naming strategy of {@code persistence.xml}. */
    private static String columnOf(Attribute<?, ?> attribute) {
        Column column = ((AnnotatedElement) attribute.getJavaMember()).getAnnotation(Column.class);
        return column != null && !column.name().isEmpty() ? column.name()
            : attribute.getName().replaceAll("(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    /** Each as {@code table.column}. */
    List<String> names() {
        return byTable.entrySet().stream().flatMap(table -> table.getValue().stream().map((table.getKey() + ".")::concat)).toList();
    }

    /** Names the first table or column that the schema lacks. */
    Optional<String> firstMissing(Connection connection, String schema, int timeoutSeconds) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(STORED)) {
            statement.setQueryTimeout(timeoutSeconds);
            statement.setArray(1, connection.createArrayOf("text", byTable.keySet().toArray()));
            statement.setString(2, schema);
            try (ResultSet row = statement.executeQuery()) {
                Optional<String> missing = Optional.empty();
                while (missing.isEmpty() && row.next()) {
                    missing = firstMissing(row.getString("name"), List.of((String[]) row.getArray("columns").getArray()));
                }
                return missing;
            }
        }
    }

    private Optional<String> firstMissing(String table, List<String> stored) {
        return Objects.requireNonNull(byTable.get(table)).stream().filter(column -> !stored.contains(column)).findFirst()
            .map(column -> "Lockstep's table " + table + (stored.isEmpty() ? " is missing" : " lacks the column " + column));
    }
}
