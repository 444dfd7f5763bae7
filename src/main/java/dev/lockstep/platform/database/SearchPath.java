package dev.lockstep.platform.database;

import dev.lockstep.platform.StopNotice;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.error.LogText;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds out whether the unqualified names in an application's SQL reach Lockstep's tables. Never changes the path. */
@NullMarked
@ServerWide
@ApplicationScoped
public class SearchPath {
    private static final System.Logger LOG = System.getLogger(SearchPath.class.getName());

    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource database;
    private @Nullable Set<String> checked;
    private volatile Optional<String> fault = Optional.empty();

    /** Cause and remedy, if the last check has found one of Lockstep's schemas on the path. */
    public Optional<String> fault() {
        return fault;
    }

    /**
     * Asks the database at first, when the applications have changed, and while the path is wrong. The launcher's server refuses the units
     * of a new application, so it is safe without any. Another server would run them, so its operator must know beforehand.
     */
    public synchronized void check(Collection<String> applications) {
        Set<String> names = Set.copyOf(applications);
        if (fault.isEmpty() && names.equals(checked)) {
            return;
        }
        try {
            Optional<String> found = names.isEmpty() && System.getProperty(StopNotice.FOLDER) != null ? Optional.empty() : read();
            if (fault.isEmpty()) {
                found.ifPresent(text -> LOG.log(System.Logger.Level.ERROR, LogText.of(text)));
            }
            fault = found;
            checked = names;
        } catch (SQLException | IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the search path is checked when the database answers", e);
        }
    }

    private Optional<String> read() throws SQLException, IOException {
        try (InputStream sql = SearchPath.class.getResourceAsStream("search-path.sql"); Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(new String(sql.readAllBytes(), StandardCharsets.UTF_8))) {
            statement.setArray(1, connection.createArrayOf("text", Cell.all().stream().map(Cell::name).toArray()));
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
            }
        }
    }
}
