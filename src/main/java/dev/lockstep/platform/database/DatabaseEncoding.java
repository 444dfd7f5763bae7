package dev.lockstep.platform.database;

import dev.lockstep.internal.Causes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** A database in an encoding such as LATIN1 cannot store all text. */
@NullMarked
public final class DatabaseEncoding {
    private static final System.Logger LOG = System.getLogger(DatabaseEncoding.class.getName());
    /** SQL_ASCII stores the bytes as they come. */
    private static final Set<String> COMPLETE = Set.of("UTF8", "SQL_ASCII");
    private static final String UNTRANSLATABLE_CHARACTER = "22P05";
    /** Data of format 1 is in the search path. */
    private static final String READ = """
        select current_setting('server_encoding') as encoding,
               exists (select from pg_tables where schemaname = ? and tablename = 'queue')
                   or to_regclass('dead_letter') is not null as in_use""";

    private DatabaseEncoding() {
    }

    /**
     * Keeps a new installation out of such a database. One that has its data there goes on with a warning.
     *
     * @throws IllegalStateException if the encoding is incomplete and the schema has no tables yet
     */
    static void check(Connection connection, String schema) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(READ)) {
            statement.setString(1, schema);
            try (ResultSet row = statement.executeQuery()) {
                if (row.next() && !COMPLETE.contains(row.getString("encoding"))) {
                    complain(row.getString("encoding"), row.getBoolean("in_use"));
                }
            }
        }
    }

    private static void complain(String encoding, boolean isInUse) {
        String complaint = "The database has the encoding " + encoding + ", which cannot store all text. Use one that was made by: "
            + "create database NAME encoding 'UTF8' locale 'C' template template0";
        if (!isInUse) {
            throw new IllegalStateException(complaint);
        }
        LOG.log(System.Logger.Level.WARNING, complaint);
    }

    /** Whether a call failed because the encoding lacks one of its characters. */
    public static boolean lacksCharacter(Throwable thrown) {
        return Causes.of(thrown).anyMatch(cause -> cause instanceof SQLException e && UNTRANSLATABLE_CHARACTER.equals(e.getSQLState()));
    }
}
