package dev.lockstep.testkit;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A JUnit extension that runs a real Lockstep and its embedded PostgreSQL, on free ports and with an empty database. It needs the test
 * dependency {@code dev.lockstep:lockstep-test-server}, or the system property {@code lockstep.archive} with the path of the archive.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final EmbeddedLockstep LOCKSTEP = new EmbeddedLockstep();
 * }</pre>
 *
 * <p>All instances in a JVM share one server. It starts before the first test class, or with the first call of a method. It outlives the
 * shutdown hooks, so that an application can stop gracefully. Then it stops, and its files are deleted, even if the JVM was killed.
 *
 * <p>The class path resource {@code embedded-lockstep.properties} may give the server settings, by the names of their variables.
 */
@NullMarked
public final class EmbeddedLockstep implements BeforeAllCallback {
    /** Creates the extension without starting the server. */
    public EmbeddedLockstep() {}

    @Override
    public void beforeAll(ExtensionContext context) {
        server();
    }

    /** The address of the HTTP API and the console, such as {@code http://127.0.0.1:40123}. */
    public URI url() {
        return server().url();
    }

    /** WildFly's management port on 127.0.0.1, through which Arquillian deploys an application beside Lockstep. */
    public int managementPort() {
        return server().managementPort();
    }

    /** Returns an unpooled data source for Lockstep's database, which may also hold the application's tables. */
    public DataSource dataSource() {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(jdbcUrl());
        source.setUser(user());
        source.setPassword(password());
        return source;
    }

    /** The JDBC URL of Lockstep's database, without user and password. */
    public String jdbcUrl() {
        return server().jdbcUrl();
    }

    /** The superuser of the database. */
    public String user() {
        return "postgres";
    }

    /** The password of {@link #user}. */
    public String password() {
        return server().password();
    }

    /** Shows which messages were pushed and which are settled, and ends timers and delays early. */
    public TestedLockstep tested() {
        return TestedLockstep.at(url());
    }

    /** The server's log, which is deleted with the server. */
    public Path log() {
        return server().log();
    }

    private static LaunchedServer server() {
        return SharedServers.with(Map.of());
    }
}
