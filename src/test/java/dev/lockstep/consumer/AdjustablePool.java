package dev.lockstep.consumer;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;

/** A pool on which a new connection timeout applies at once. HikariCP itself takes up to 30 seconds for that. */
public class AdjustablePool extends HikariDataSource {
    public AdjustablePool() {
        setDataSource(TestDatabase.ofTestServer().dataSource());
        setMinimumIdle(0);
        setMaximumPoolSize(23);
    }

    public int busyConnections() {
        return getHikariPoolMXBean() == null ? 0 : getHikariPoolMXBean().getActiveConnections();
    }

    @Override
    public Connection getConnection() throws SQLException {
        return getHikariPoolMXBean() instanceof HikariPool started ? started.getConnection(getConnectionTimeout()) : super.getConnection();
    }
}
