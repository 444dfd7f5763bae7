package dev.lockstep.platform.database;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.error.LogText;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Finds out whether the unqualified names in an application's SQL reach Lockstep's tables. Never changes the path. */
@NullMarked
@ServerWide
@ApplicationScoped
public class SearchPath {
    private static final System.Logger LOG = System.getLogger(SearchPath.class.getName());
    /** On Citus, the application's tables belong in Lockstep's schema. */
    private static final String ENDANGERED = """
        select session_user as role, current_schema() as schema
        where current_schema() = any (?) and not exists (%s)""".formatted(Citus.INSTALLED);

    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource database;
    private final Set<String> checked = new HashSet<>();
    private boolean hasWarned;

    /** Asks the database only if one of these applications is new, and warns at most once. */
    public synchronized void check(Collection<String> applications) {
        if (hasWarned || checked.containsAll(applications)) {
            return;
        }
        try (Connection connection = database.getConnection(); PreparedStatement statement = connection.prepareStatement(ENDANGERED)) {
            statement.setArray(1, connection.createArrayOf("text", Cell.all().stream().map(Cell::name).toArray()));
            try (ResultSet row = statement.executeQuery()) {
                if (row.next()) {
                    warn(row.getString("role"), row.getString("schema"));
                }
            }
            checked.addAll(applications);
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "the search path is checked when the database answers", e);
        }
    }

    private void warn(String role, String schema) {
        hasWarned = true;
        LOG.log(System.Logger.Level.WARNING, LogText.of("The applications on this server can replace Lockstep's tables and delete every"
            + " message, because the search_path of the role " + role + " leads to the schema " + schema + " first. An entity called"
            + " Message or Timer gets Lockstep's table, and Flyway reads Lockstep's history. Stop the applications, move their tables and"
            + " sequences to a schema of their own, and only then put that schema on the role's search_path (docs/upgrading.md)"));
    }
}
