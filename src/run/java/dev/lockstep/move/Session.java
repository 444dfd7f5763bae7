package dev.lockstep.move;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.postgresql.PGConnection;

/** A superuser's connection. The guards that a move puts up do not apply to it, and neither do triggers or limits of the application. */
@NullMarked
final class Session implements AutoCloseable {
    private static final String SETTINGS = """
        set default_transaction_read_only = off; set default_transaction_isolation = 'read committed'; set search_path = pg_catalog;
        set idle_session_timeout = 0; set synchronous_commit = on; set client_min_messages = warning; set jit = off;
        select set_config(name, '0', false) from %s""".formatted(Catalog.TIMEOUTS);
    /** A lock timeout and a deadlock. */
    private static final List<String> LOCK_FAILURES = List.of("55P03", "40P01");
    private static final String MARK = """
        select substr(c, length(?) + 2) from pg_db_role_setting s join pg_database d on d.oid = s.setdatabase, unnest(s.setconfig) c
        where d.datname = ? and s.setrole = 0 and starts_with(c, ? || '=')""";

    private final Address address;
    private final Connection connection;

    private Session(Address address, Connection connection) {
        this.address = address;
        this.connection = connection;
    }

    static Session open(Address address) {
        Session session;
        try {
            session = new Session(address, address.connect());
        } catch (SQLException e) {
            throw new MoveFailure("No connection to " + address + ": " + e.getMessage(), e);
        }
        try {
            if (!session.is("current_setting('is_superuser')::boolean")) {
                throw new MoveFailure("The move needs a superuser on " + address + ".");
            }
            if (session.isPooled()) {
                throw new MoveFailure(address + " is a connection pooler. The move needs the address of PostgreSQL itself.");
            }
            session.execute(SETTINGS);
            session.execute("set session_replication_role = replica");
            return session;
        } catch (MoveFailure e) {
            session.close();
            throw e;
        }
    }

    /** A pooler would pass this session's settings and locks on to applications. It makes up the process id that it gives a client. */
    private boolean isPooled() {
        try {
            return connection.unwrap(PGConnection.class).getBackendPID() != number("pg_backend_pid()");
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    Address address() {
        return address;
    }

    /** Keeps other commands away. It also outlasts a commit that an interrupted one has left under way. */
    void lock() {
        for (int attempt = 0; !is("pg_try_advisory_lock(hashtextextended('lockstep_move', 0))"); attempt++) {
            if (attempt == 30) {
                throw new MoveFailure("Another move-database works on " + address + ".");
            }
            pause(Duration.ofMillis(100));
        }
    }

    /** Of any database of this server; empty if it has none. */
    String mark(Address of, Mark mark) {
        return String.join("", texts(MARK, mark.setting(), of.database(), mark.setting()));
    }

    /** Several statements are one transaction. Returns the SQLSTATEs of their warnings. */
    List<String> execute(String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
            List<String> states = new ArrayList<>();
            for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
                states.add(warning.getSQLState());
            }
            return states;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Returns false if a lock is not free in time. An autovacuum gives way after the deadlock timeout. */
    boolean executeUnlessLocked(String sql, Duration wait) {
        try {
            execute("select set_config('deadlock_timeout', '20', true), set_config('lock_timeout', '" + wait.toMillis() + "', true); "
                + sql);
            return true;
        } catch (MoveFailure e) {
            if (e.getCause() instanceof SQLException cause && LOCK_FAILURES.contains(Objects.toString(cause.getSQLState()))) {
                return false;
            }
            throw e;
        }
    }

    /** Like {@link #execute}, but rolls back. */
    List<String> rehearse(String sql) {
        try {
            return execute("begin; " + sql);
        } finally {
            execute("rollback");
        }
    }

    /** Why statements fail; empty if they do not. They are undone. */
    String faultOf(String sql) {
        try {
            rehearse(sql);
            return "";
        } catch (MoveFailure e) {
            return Objects.toString(e.getMessage());
        }
    }

    /** Null is returned as an empty text. */
    List<List<String>> rows(String sql, Object... values) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            List<List<String>> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                        row.add(Objects.toString(result.getString(column), ""));
                    }
                    rows.add(row);
                }
            }
            return rows;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** The first column of a query. */
    List<String> texts(String sql, Object... values) {
        return rows(sql, values).stream().map(row -> row.getFirst()).toList();
    }

    String text(String expression, Object... values) {
        return texts("select " + expression, values).getFirst();
    }

    long number(String expression, Object... values) {
        return Long.parseLong(text(expression, values));
    }

    boolean is(String condition, Object... values) {
        return text("(" + condition + ")::text", values).equals("true");
    }

    int version() {
        return (int) number("current_setting('server_version_num')");
    }

    int majorVersion() {
        return Versions.major(version());
    }

    /** The start of a statement that changes a database of this server. */
    String alter(Address database) {
        try {
            return "alter database " + connection.unwrap(PGConnection.class).escapeIdentifier(database.database());
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** The text is not sent to the server for that, whose log might show it. */
    String literal(String text) {
        try {
            return "'" + connection.unwrap(PGConnection.class).escapeLiteral(text) + "'";
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Lets no later statement take longer, even if the server does not answer. */
    void limit(Duration time) {
        execute("set statement_timeout = " + time.toMillis());
        try {
            connection.setNetworkTimeout(Runnable::run, (int) time.plusSeconds(5).toMillis());
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    static void pause(Duration time) {
        LockSupport.parkNanos(time.toNanos());
    }

    private MoveFailure failure(SQLException e) {
        return new MoveFailure(address + ": " + e.getMessage(), e);
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw failure(e);
        }
    }
}
