package dev.lockstep.platform.database;

import dev.lockstep.platform.configuration.SecretFile;
import dev.lockstep.platform.configuration.SettingText;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/**
 * PostgreSQL's driver with some additions. It reads the files of user and password for each new connection, tries several hosts one by one,
 * leaves out the property {@code options} if a pooler refuses it, and can keep failing rows out of errors. The launcher gives it to the
 * data source, which loads it outside the application: it can use neither CDI nor the application's libraries.
 */
@NullMarked
public final class LoginDriver extends Driver {
    /** With this environment variable, errors lack PostgreSQL's detail, unless the URL asks for it. */
    public static final String HIDES_ROWS = "LAUNCHER_HIDES_ROWS";

    private static final System.Logger LOG = System.getLogger(LoginDriver.class.getName());
    private static final String FILE = "LAUNCHER_FILE_OF_";
    private static final String FIRST_VALUE = "LAUNCHER_FIRST_";

    private final List<Credential> credentials = new ArrayList<>();
    private final boolean hidesRows;
    private volatile boolean areOptionsRefused;

    /** For the server. */
    public LoginDriver() {
        this(System.getenv());
    }

    LoginDriver(Map<String, String> environment) {
        hidesRows = environment.containsKey(HIDES_ROWS);
        Map.of("user", "PG_USER", "password", "PG_PASSWORD").forEach((property, setting) -> {
            String file = environment.get(FILE + setting);
            String first = environment.get(FIRST_VALUE + setting);
            if (file != null && first != null) {
                credentials.add(new Credential(property, "LOCKSTEP_" + setting + "_FILE", Path.of(file), first));
            }
        });
    }

    /**
     * The environment variables that make the driver of a server follow a file.
     *
     * @param setting {@code PG_USER} or {@code PG_PASSWORD}
     * @param content of the file when the server starts
     */
    public static Map<String, String> variables(String setting, Path file, String content) {
        return Map.of(FILE + setting, file.toAbsolutePath().toString(), FIRST_VALUE + setting, SettingText.unwrapped(content));
    }

    /** The user that new connections log in as, if a file names it. */
    public Optional<String> userOfFile() {
        return credentials.stream().filter(credential -> credential.property.equals("user")).findFirst().map(Credential::read);
    }

    @Override
    public @Nullable Connection connect(String url, @Nullable Properties given) throws SQLException {
        Properties properties = new Properties();
        if (given != null) {
            given.stringPropertyNames().forEach(name -> properties.setProperty(name, given.getProperty(name)));
        }
        credentials.forEach(credential -> credential.renewIn(properties));
        if (hidesRows) {
            properties.setProperty("logServerErrorDetail", "false");
        }
        return DatabaseHosts.connect(url, properties, ofOneHost -> logIn(ofOneHost, properties));
    }

    private @Nullable Connection logIn(String url, Properties properties) throws SQLException {
        if (!areOptionsRefused) {
            try {
                return super.connect(url, properties);
            } catch (SQLException e) {
                if (!Pooler.refusedOptions(e)) {
                    throw e;
                }
                areOptionsRefused = true;
            }
        }
        properties.remove("options");
        return super.connect(url, properties);
    }

    /** A property that comes from a file. While the file is missing or empty, as when it is being rewritten, its last value counts. */
    private static final class Credential {
        private final String property;
        private final String variable;
        private final Path file;
        private final String first;
        private String last;
        private boolean isUnreadable;

        Credential(String property, String variable, Path file, String first) {
            this.property = property;
            this.variable = variable;
            this.file = file;
            this.first = first;
            this.last = first;
        }

        /** Leaves a value alone that did not come from the file, but from the URL, a system property or an application. */
        void renewIn(Properties properties) {
            if (first.equals(properties.getProperty(property))) {
                properties.setProperty(property, read());
            }
        }

        synchronized String read() {
            try {
                last = SettingText.unwrapped(SecretFile.read(variable, file));
                isUnreadable = false;
            } catch (IllegalStateException e) {
                if (!isUnreadable) {
                    LOG.log(System.Logger.Level.WARNING, "{0}. New connections use its last value", e.getMessage());
                }
                isUnreadable = true;
            }
            return last;
        }
    }
}
