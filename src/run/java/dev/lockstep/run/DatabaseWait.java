package dev.lockstep.run;

import dev.lockstep.platform.configuration.DatabaseAddress;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.DatabaseFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the server back until an external database answers. Lockstep would wait by itself, but an application's persistence unit fails at
 * once. This never refuses a start: the server tries too, and explains what is wrong.
 */
@NullMarked
public final class DatabaseWait {
    private static final int TIMED_OUT = 2;
    private static final int ATTEMPTS_PER_WARNING = 10;

    private DatabaseWait() {
    }

    /** Runs {@link #main} in a JVM that has the server's environment and system properties, such as its trust store. */
    static void before(ServerCommand server, Path home) throws IOException, InterruptedException {
        if (server.runTool(home, DatabaseWait.class) == TIMED_OUT) {
            server.skipDatabaseWait();
        }
    }

    public static void main(String[] arguments) throws InterruptedException {
        Settings settings = ServerCommand.settingsOfTool();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(settings.number(Setting.DATABASE_WAIT_S));
        for (int attempt = 0; System.nanoTime() - end < 0; attempt++) {
            Optional<SQLException> outage = outage(settings);
            if (outage.isEmpty()) {
                return;
            }
            if (attempt % ATTEMPTS_PER_WARNING == 0) {
                System.err.println("[WARN] Waiting for the database (" + settings.databaseAddress() + "): " + outage.get().getMessage());
            }
            TimeUnit.SECONDS.sleep(1);
        }
        System.exit(TIMED_OUT);
    }

    /** Empty if waiting would not help, as with a wrong password. */
    static Optional<SQLException> outage(Settings settings) {
        try {
            DatabaseAddress.check(settings);
            new ConfiguredDatabase(settings).getConnection().close();
            return Optional.empty();
        } catch (SQLException e) {
            // the URL may name a class that only the server has, such as a provider's socket factory
            boolean mayPass = DatabaseFailure.of(e).isOutage() && !(e.getCause() instanceof ClassNotFoundException);
            return mayPass ? Optional.of(e) : Optional.empty();
        } catch (IllegalStateException unreadableAddress) {
            return Optional.empty();
        }
    }
}
