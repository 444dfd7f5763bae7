package dev.lockstep.platform.database;

import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.metamodel.mapping.SelectableConsumer;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.NullMarked;

/** The tables and columns that Lockstep's entities map. They are compared by name, because a restore or a move changes their OIDs. */
@NullMarked
final class NeededColumns {
    private static final String QUALIFIER = Schema.IN_CODE + ".";
    private static final String STORED = """
        select t.name, array(select attname::text from pg_attribute where attnum > 0
            and attrelid = (select oid from pg_class where relname = t.name and relnamespace = n.oid)) as columns
        from unnest(?::name[]) as t (name) left join pg_namespace n on n.nspname = ?""";

    private final Map<String, List<String>> byTable = new TreeMap<>();

    NeededColumns(EntityManagerFactory entities) {
        entities.unwrap(SessionFactoryImplementor.class).getMappingMetamodel().forEachEntityDescriptor(entity -> {
            // an application that is packed into the WAR has its entities in the same unit
            if (entity.getEntityName().startsWith("dev.lockstep.")) {
                add(entity);
            }
        });
    }

    private void add(EntityPersister entity) {
        SelectableConsumer add = (index, column) -> {
            String table = column.getContainingTableExpression();
            if (table.startsWith(QUALIFIER)) {
                byTable.computeIfAbsent(table.substring(QUALIFIER.length()), first -> new ArrayList<>())
                    .add(column.getSelectionExpression());
            }
        };
        entity.getIdentifierMapping().forEachSelectable(add);
        entity.forEachSelectable(add);
        entity.forEachAttributeMapping(attribute -> {
            if (attribute instanceof PluralAttributeMapping collection) {
                collection.getKeyDescriptor().getKeyPart().forEachSelectable(add);
                collection.getElementDescriptor().forEachSelectable(add);
            }
        });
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
