package dev.lockstep.install;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The node's rule for the search path, for code that runs without a node. */
@NullMarked
public final class SearchPathRule {
    /** The server's expression for Lockstep's schemas. */
    public static final String SCHEMAS = "${lockstep.schema:lockstep},${lockstep.cells:}";

    private SearchPathRule() {
    }

    /** Returns cause and remedy if one of the schemas, which commas separate, is on the path of this connection. */
    public static Optional<String> fault(Connection connection, String schemas) throws SQLException {
        try (InputStream sql = SearchPathRule.class.getResourceAsStream("/dev/lockstep/platform/database/search-path.sql");
                PreparedStatement statement = connection.prepareStatement(new String(sql.readAllBytes(), StandardCharsets.UTF_8))) {
            // as for the node, an empty value is the default, and quotes around a value do not count
            Object[] names = Stream.of(schemas.replaceFirst("^[\\s\"']*,", "lockstep,").split("[\\s\"',]+"))
                .filter(name -> !name.isEmpty()).toArray();
            statement.setArray(1, connection.createArrayOf("text", names));
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
