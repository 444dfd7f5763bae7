package dev.lockstep.documents.tables;

import jakarta.annotation.Resource;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

/** Runs Flyway with its defaults when the application starts. */
@WebListener
public class Migrations implements ServletContextListener {
    @Resource(lookup = "java:global/jdbc/lockstep")
    private DataSource database;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        Flyway.configure().dataSource(database).load().migrate();
    }
}
