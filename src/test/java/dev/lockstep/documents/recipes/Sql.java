package dev.lockstep.documents.recipes;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** Plain JDBC on Lockstep's data source. A statement joins the current transaction, or else commits by itself. */
@ApplicationScoped
public class Sql {
    @Resource(lookup = "java:global/jdbc/lockstep")
    private DataSource database;

    /** Returns the number of changed rows. */
    public int update(String sql, Object... values) {
        try (Connection connection = database.getConnection(); PreparedStatement statement = connection.prepareStatement(sql)) {
            return bind(statement, values).executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the values of the first row; none if there is no row. */
    public List<Object> row(String sql, Object... values) {
        try (Connection connection = database.getConnection(); PreparedStatement statement = connection.prepareStatement(sql);
             ResultSet rows = bind(statement, values).executeQuery()) {
            List<Object> row = new ArrayList<>();
            int columns = rows.next() ? rows.getMetaData().getColumnCount() : 0;
            for (int column = 1; column <= columns; column++) {
                row.add(rows.getObject(column));
            }
            return row;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static PreparedStatement bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
