package dev.lockstep.platform.database;

import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.LogText;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceUnit;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;

/**
 * Checks whether the database answers, accepts writes and has the schema that this code needs. Callers never wait long, whatever the
 * database does.
 */
@ServerWide
@ApplicationScoped
public class DatabaseProbe {
    private static final System.Logger LOG = System.getLogger(DatabaseProbe.class.getName());
    private static final int STATEMENT_SECONDS = (int) ProbeQuery.MAX_WAIT.toSeconds();
    private static final String NO_ANSWER = "the database does not answer, or accepts no writes";
    private static final String HAS_SCHEMA = """
        select exists (select from lockstep.flyway_schema_history where success and version = e.version)
            or not exists (select from lockstep.flyway_schema_history) and %s >= nullif(e.version, '')::int as found
        from (select ?::text) as e (version)""".formatted(EmptiedHistory.NOTED_VERSION);
    /** A session outlives its user, and has no privileges then. Other missing tables are for {@link NeededColumns} to find. */
    private static final String MAY_WRITE = """
        select current_setting('transaction_read_only')::boolean as read_only, count(*) = 0 as is_missing,
            bool_or(not (has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'insert'))) as is_denied
        from pg_class c join pg_namespace n on n.oid = c.relnamespace
        where n.nspname = ? and c.relname = 'message'""";

    private final AtomicReference<String> loggedFault = new AtomicReference<>();
    private final ProbeQuery<Boolean> writable = newQuery(this::requireWrites, true);
    private final ProbeQuery<Boolean> migrated = newQuery(this::isMigrated, true);
    @Inject
    private Schema schema;
    @PersistenceUnit(unitName = "lockstep")
    private EntityManagerFactory entities;
    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource database;
    @Inject
    private OwnThreads threads;
    @Inject
    private Settings settings;
    private NeededColumns columns;

    /** Where the pool connects to. The server's configuration may differ from Lockstep's settings. */
    private volatile String url;
    private volatile String user;
    private volatile String schemaVersion = "";

    @PostConstruct
    void readMappings() {
        columns = new NeededColumns(entities);
    }

    void expectSchema(String version) {
        schemaVersion = version;
    }

    /** The version of the schema that this code needs. */
    public String expectedSchema() {
        return schemaVersion;
    }

    /** The address that the pool connects to, without credentials, such as {@code localhost:5432/postgres}. */
    public String address() {
        try (Connection connection = database.getConnection()) {
            String loggedIn = connection.getMetaData().getUserName();
            // the driver replaces only the user of the start with that of the file
            user = new LoginDriver().userOfFile().filter(loggedIn::equals).isPresent() ? settings.text(Setting.PG_USER) : loggedIn;
            url = connection.getMetaData().getURL();
            return url.replaceFirst("^jdbc:postgresql://", "").replaceFirst("\\?.*", "");
        } catch (SQLException e) {
            return "unreachable";
        }
    }

    /**
     * Whether the database answers and has that schema, or a later one, with all columns. Only that of the first cell counts: if another one
     * is broken, the tenants of the others still need this server.
     */
    public boolean hasSchema() {
        return migrated.ask().exceptionally(failure -> false).join();
    }

    private boolean isMigrated(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(Cell.first().call(() -> schema.sql(HAS_SCHEMA)))) {
            statement.setQueryTimeout(STATEMENT_SECONDS);
            statement.setString(1, schemaVersion);
            try (ResultSet row = statement.executeQuery()) {
                return row.next() && row.getBoolean("found") && firstMissing(connection).isEmpty();
            }
        }
    }

    private Optional<String> firstMissing(Connection connection) throws SQLException {
        return columns.firstMissing(connection, Cell.first().call(schema::name), STATEMENT_SECONDS);
    }

    /** Whether the database answers now and accepts writes. A full pool does not count against it. */
    public boolean answers() {
        return fault().isEmpty();
    }

    /** Why the database does not work, in words that anybody may read. The log has the whole reason. */
    public Optional<String> fault() {
        Throwable failure = writable.ask().handle((yes, thrown) -> thrown).join();
        if (failure == null) {
            if (loggedFault.getAndSet(null) != null) {
                LOG.log(System.Logger.Level.INFO, "The database answers again");
            }
            return Optional.empty();
        }
        String fault = DatabaseReason.withoutNames(failure).orElse(NO_ANSWER);
        String before = loggedFault.getAndSet(fault);
        if (before == null || !before.equals(fault) && DatabaseReason.isRefusedLogin(failure)) {
            LOG.log(System.Logger.Level.WARNING, LogText.of("The database does not answer, or accepts no writes"
                + DatabaseReason.of(failure).map(why -> ": " + why).orElse("")));
        }
        return Optional.of(fault);
    }

    /**
     * Creates a query that needs no free connection of the pool.
     *
     * @param whenBusy its result if the pool is full and the database admits no further session
     */
    public <T> ProbeQuery<T> query(ProbeQuery.Work<T> work, T whenBusy) {
        return newQuery(work, whenBusy);
    }

    /** Its threads are new ones: the server's executor has few, and a check that waited there would call a busy server unhealthy. */
    private <T> ProbeQuery<T> newQuery(ProbeQuery.Work<T> work, T whenBusy) {
        return new ProbeQuery<>(() -> database.getConnection(), this::connectBesidePool, task -> threads.newThread(task).start(), work, whenBusy);
    }

    /** Logs in as a new connection of the pool would, and returns the name of the user. Throws if the login fails. */
    public String logIn() {
        try (Connection connection = connectBesidePool()) {
            return connection.getMetaData().getUserName();
        } catch (SQLException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private Connection connectBesidePool() throws SQLException {
        if (url == null) {
            throw new SQLException("the pool has not connected yet");
        }
        String seconds = Integer.toString(STATEMENT_SECONDS);
        Properties login = new Properties();
        login.putAll(Map.of("user", user, "password", settings.text(Setting.PG_PASSWORD), "ApplicationName", "lockstep-probe",
            "targetServerType", "primary", "loadBalanceHosts", "true", "connectTimeout", seconds, "socketTimeout", seconds));
        return new LoginDriver().connect(url, login);
    }

    /** Executes a statement, because the pool drops a connection only after a failed statement, not after {@code isValid}. */
    private boolean requireWrites(Connection connection) throws SQLException {
        SQLException fault;
        try (PreparedStatement statement = connection.prepareStatement(MAY_WRITE)) {
            statement.setQueryTimeout(STATEMENT_SECONDS);
            statement.setString(1, Cell.first().call(schema::name));
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                if (row.getBoolean("read_only")) {
                    fault = new SQLException("the database is read-only", "25006");
                } else if (row.getBoolean("is_missing")) {
                    fault = new SQLException("Lockstep's tables are missing: restore them, or create them with lockstep migrate", "42000");
                } else if (row.getBoolean("is_denied")) {
                    fault = new SQLException("the database user was dropped, or lacks its privileges on Lockstep's tables", "42000");
                } else {
                    Optional<String> missing = firstMissing(connection);
                    if (missing.isEmpty()) {
                        return true;
                    }
                    fault = new SQLException(missing.get() + ": restore the database. An application may have replaced the table", "42000");
                }
            }
        }
        Pipeline.drop(connection);
        throw fault;
    }
}
