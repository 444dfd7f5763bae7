package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Management;
import jakarta.annotation.Resource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.MappingMetamodel;
import org.hibernate.persister.collection.AbstractCollectionPersister;
import org.hibernate.persister.entity.AbstractEntityPersister;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The data source and the tables behind it, seen from inside the server. */
@ArquillianTest
class DataSourceIT {

    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource named;

    /** The portable name. */
    @Resource
    private DataSource standard;

    @PersistenceContext(unitName = "lockstep")
    private EntityManager entities;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with(DataSourceIT.class);
    }

    @ParameterizedTest
    @CsvSource({"application_name, lockstep", "statement_timeout, 29s", "idle_in_transaction_session_timeout, 2min",
            "transaction_isolation, read committed", "full_page_writes, on", "synchronous_commit, on",
            "lock_timeout, 25s", "enable_seqscan, on", "enable_bitmapscan, on", "join_collapse_limit, 8", "plan_cache_mode, auto"})
    void setsTheLimitsOfEachConnection(String setting, String value) throws SQLException {
        assertEquals(value, show(named, setting));
        assertEquals(value, show(standard, setting));
    }

    @Test
    void dropsConnectionsWhoseDatabaseDoesNotAnswerForHalfAMinute() throws SQLException {
        try (Connection connection = named.getConnection()) {
            assertEquals(30_000, connection.getNetworkTimeout());
        }
    }

    /** WildFly's default pool can validate a connection, and hand it out again, during its caller's transaction. */
    @Test
    @RunAsClient
    void usesAPoolThatValidatesUnderALock() throws IOException {
        try (Management management = Management.ofTestServer()) {
            assertEquals("org.jboss.jca.core.connectionmanager.pool.mcp.SemaphoreArrayListManagedConnectionPool", management.databasePool());
        }
    }

    /** Compares the tables with the entities: each table needs an entity, and each column an attribute. */
    @Test
    void mapsEveryColumn() throws SQLException {
        Set<String> stored = storedColumns();
        Set<String> mapped = mappedColumns();
        List<String> differences = new ArrayList<>();
        stored.stream().filter(column -> !mapped.contains(column)).forEach(column -> differences.add(column + " is not mapped"));
        mapped.stream().filter(column -> !stored.contains(column)).forEach(column -> differences.add(column + " is mapped, but does not exist"));

        assertEquals("", String.join("\n", differences));
    }

    @Test
    void theHealthCheckNeedsEveryColumn() throws SQLException {
        assertEquals(storedColumns(), new TreeSet<>(new NeededColumns(entities.getEntityManagerFactory()).names()));
    }

    @Test
    void mapsColumnsToTheirTypes() {
        entities.getEntityManagerFactory().unwrap(SessionFactory.class).getSchemaManager().validateMappedObjects();
    }

    private Set<String> storedColumns() throws SQLException {
        Set<String> columns = new TreeSet<>();
        try (Connection connection = named.getConnection(); Statement statement = connection.createStatement();
             ResultSet rows = statement.executeQuery("""
                 select c.table_name || '.' || c.column_name as name
                 from information_schema.tables t
                 join information_schema.columns c on c.table_schema = t.table_schema and c.table_name = t.table_name
                 where t.table_schema = 'lockstep' and t.table_type = 'BASE TABLE' and t.table_name <> 'flyway_schema_history'""")) {
            while (rows.next()) {
                columns.add(rows.getString("name"));
            }
        }
        return columns;
    }

    private Set<String> mappedColumns() {
        Set<String> columns = new TreeSet<>();
        MappingMetamodel mappings = entities.getEntityManagerFactory().unwrap(SessionFactoryImplementor.class).getMappingMetamodel();
        mappings.forEachEntityDescriptor(entity -> {
            String table = nameOf(((AbstractEntityPersister) entity).getTableName()) + ".";
            entity.getIdentifierMapping().forEachSelectable((i, column) -> columns.add(table + column.getSelectionExpression()));
            entity.forEachSelectable((i, column) -> columns.add(table + column.getSelectionExpression()));
        });
        mappings.forEachCollectionDescriptor(collection -> {
            AbstractCollectionPersister elements = (AbstractCollectionPersister) collection;
            Stream.of(elements.getKeyColumnNames(), elements.getElementColumnNames()).flatMap(Stream::of)
                .forEach(column -> columns.add(nameOf(elements.getTableName()) + "." + column));
        });
        return columns;
    }

    private static String nameOf(String tableWithSchema) {
        return tableWithSchema.replace("lockstep.", "");
    }

    private static String show(DataSource database, String setting) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("show " + setting)) {
            result.next();
            return result.getString(1);
        }
    }
}
