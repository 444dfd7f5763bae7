package dev.lockstep.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.postgresql.PGConnection;

/** The embedded PostgreSQL of data format 1 had no password and trusted every user of the machine. Its data is kept, and gets one. */
@NullMarked
final class PasswordlessData {
    private static final Pattern TRUSTING_RULE = Pattern.compile("^((?:local|host) .* )trust$", Pattern.MULTILINE);
    private static final Pattern PASSWORD_RULE = Pattern.compile("^(local|host) .* scram-sha-256$", Pattern.MULTILINE);

    private final Path rules;

    PasswordlessData(Path data) {
        rules = data.resolve("pg_hba.conf");
    }

    /** The release of format 2 moved such data aside and began anew. */
    static List<Path> setAsideIn(Path folder) {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> unused = Files.newDirectoryStream(folder, "pg.unused-*")) {
            for (Path data : unused) {
                if (new PasswordlessData(data).exists()) {
                    found.add(data);
                }
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean exists() throws IOException {
        String text = Files.exists(rules) ? Files.readString(rules) : "";
        return TRUSTING_RULE.matcher(text).find() && !PASSWORD_RULE.matcher(text).find();
    }

    /** The rules change last and at once, so that the next start repeats an attempt that was cut off. */
    void protect(DataSource running, String password) throws IOException {
        if (!exists()) {
            return;
        }
        try (Connection connection = running.getConnection(); Statement statement = connection.createStatement()) {
            connection.unwrap(PGConnection.class).alterUserPassword("postgres", password.toCharArray(), "scram-sha-256");
            String asking = TRUSTING_RULE.matcher(Files.readString(rules)).replaceAll("$1scram-sha-256");
            Files.move(Files.writeString(rules.resolveSibling("pg_hba.new"), asking), rules, StandardCopyOption.ATOMIC_MOVE);
            statement.execute("select pg_reload_conf()");
        } catch (SQLException e) {
            throw new IOException("cannot set the password", e);
        }
    }
}
