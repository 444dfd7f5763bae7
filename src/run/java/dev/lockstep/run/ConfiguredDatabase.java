package dev.lockstep.run;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.LoginDriver;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.postgresql.ds.PGSimpleDataSource;

/** Connects as the data source of {@code lockstep.cli} does, without a pool. The parameters of the URL take precedence. */
@NullMarked
final class ConfiguredDatabase extends PGSimpleDataSource {
    private static final long serialVersionUID = 1;
    private static final LoginDriver DRIVER = new LoginDriver();

    private final String address;
    private final Properties login = new Properties();

    ConfiguredDatabase(Settings settings) {
        address = settings.isGiven(Setting.PG_URL) ? settings.text(Setting.PG_URL) : "jdbc:postgresql://" + settings.databaseAddress();
        login.putAll(Map.of("user", settings.text(Setting.PG_USER), "password", settings.text(Setting.PG_PASSWORD),
            "prepareThreshold", Long.toString(settings.number(Setting.PG_PREPARE_THRESHOLD)),
            "ApplicationName", "lockstep-migrate", "targetServerType", "primary", "loadBalanceHosts", "true",
            "tcpKeepAlive", "true", "loginTimeout", "10",
            // PostgreSQL frees the locks of a command whose machine has died
            "options", "-c idle_in_transaction_session_timeout=120000"));
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = DRIVER.connect(address, login);
        if (connection == null) {
            throw new IllegalStateException("LOCKSTEP_PG_URL is no URL of PostgreSQL");
        }
        return connection;
    }
}
