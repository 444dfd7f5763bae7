package dev.lockstep.platform.database;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Builds the indexes that the migrations have left out, because writes to a large table would have had to wait for them. PostgreSQL does
 * that only outside a transaction.
 */
@NullMarked
@ApplicationScoped
public class DeferredIndexes {
    /** Has a row for each that bundles need and that is not ready. */
    public static final String MISSING = "select from lockstep.missing_indexes()";

    private static final System.Logger LOG = System.getLogger(DeferredIndexes.class.getName());
    private static final String STATE = """
        select (select count(*) from lockstep.missing_indexes()),
            (select coalesce(string_agg(name, ' '), '') from lockstep.missing_optional_indexes())""";
    private static final String CREATE = "format('create index concurrently %I on %s %s', m.name, m.of_table, m.definition)";
    /** Two builds that begin at the same moment end with a deadlock or a duplicate name. */
    private static final Set<String> COLLISIONS = Set.of("40P01", "42P07", "23505");
    private static final int MAX_COLLISIONS = 20;
    /** A build that was interrupted leaves an invalid index. Nothing while another node builds one. */
    private static final String COMMANDS = """
        select format('drop index concurrently if exists %s.%I', c.relnamespace::regnamespace, m.name),
        """ + CREATE + """

        from (select *, true as is_needed from lockstep.missing_indexes()
              union all select *, false from lockstep.missing_optional_indexes()) m
        join pg_class c on c.oid = m.of_table
        where not exists (select from pg_stat_progress_create_index p join pg_locks l using (pid)
                          where p.datname = current_database() and l.relation = m.of_table)
        order by m.is_needed desc limit 1""";

    @Inject
    private Schema schema;
    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource database;

    private volatile boolean areReady;
    private volatile boolean areComplete;
    /** Null before the first check. */
    private volatile @Nullable List<String> missingOptional;
    private volatile @Nullable Statement running;

    /** For the container. */
    protected DeferredIndexes() {
    }

    @SuppressWarnings("UnnecessaryAssignment") // for use outside a container
    DeferredIndexes(DataSource database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    /** Whether none is left to build, not even an optional one. Asks the database until then. The thread has no transaction. */
    public boolean check() {
        if (!areComplete) {
            try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
                List<String> missing = row(statement, schema.sql(STATE));
                areReady = missing.get(0).equals("0");
                missingOptional = List.of(missing.get(1).split(" "));
                areComplete = areReady && missing.get(1).isEmpty();
            } catch (SQLException e) {
                throw new DatabaseException(e);
            }
        }
        return areComplete;
    }

    /** Whether bundles can be used, as of the last check. Another node may know it earlier. */
    public boolean areReady() {
        return areReady;
    }

    /** Whether an optional index is ready, as of the last check. */
    public boolean has(String name) {
        List<String> missing = missingOptional;
        return missing != null && !missing.contains(name);
    }

    /** @throws Refusal retry if they are not ready */
    public void require() {
        if (!areReady) {
            throw new Refusal(ErrorCode.RETRY, "bundles cannot be used until their indexes are built (docs/upgrading.md)");
        }
    }

    /** Builds those that no other node is building, however long that takes. The thread has no transaction. */
    public void build() {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            running = statement;
            buildAll(statement);
        } catch (SQLException e) {
            throw new DatabaseException(e);
        } finally {
            running = null;
        }
    }

    /** Builds all missing indexes, and waits for those that another session is building. */
    void complete() {
        int collisions = 0;
        while (!check()) {
            try {
                build();
            } catch (DatabaseException e) {
                if (!COLLISIONS.contains(e.sqlState()) || ++collisions > MAX_COLLISIONS) {
                    throw e;
                }
            }
            if (!check()) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    record Index(String name, String command) {
    }

    /** Lists the indexes that are not ready, in a schema of any release. */
    static List<Index> missing(MigrationSession session, Schema schema) {
        return Stream.of("lockstep.missing_indexes()", "lockstep.missing_optional_indexes()").map(schema::sql)
            .filter(function -> session.finds("select where to_regprocedure(?) is not null", function))
            .flatMap(function -> session.rows("select m.name, " + CREATE + " from " + function + " m").stream())
            .map(row -> new Index(row.get(0), row.get(1))).toList();
    }

    private void buildAll(Statement statement) throws SQLException {
        for (List<String> next = row(statement, schema.sql(COMMANDS)); !next.isEmpty(); next = row(statement, schema.sql(COMMANDS))) {
            LOG.log(System.Logger.Level.INFO, "Building an index, while its table stays in use: " + next.get(1));
            for (String command : next) {
                UnlimitedCommand.execute(statement, command);
            }
        }
    }

    private static List<String> row(Statement statement, String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            List<String> columns = new ArrayList<>();
            if (row.next()) {
                columns.addAll(List.of(row.getString(1), row.getString(2)));
            }
            return columns;
        }
    }

    /** Ends a build. A later one begins anew. */
    public void cancel() {
        Statement statement = running;
        try {
            if (statement != null) {
                statement.cancel();
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "the build has ended already", e);
        }
    }
}
