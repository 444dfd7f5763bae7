package dev.lockstep.platform.health;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.DatabaseProbe;
import dev.lockstep.platform.database.LoginDriver;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.metrics.ConnectionPool;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import javax.management.JMException;
import org.jspecify.annotations.NullMarked;

/** Replaces the pool's connections when the file of the database user names another, so that the former user can be dropped. */
@NullMarked
@ServerWide
@ApplicationScoped
public class UserRotationJob implements PeriodicJob {
    private static final System.Logger LOG = System.getLogger(UserRotationJob.class.getName());

    private final LoginDriver driver = new LoginDriver();
    @Inject
    private Settings settings;
    @Inject
    private DatabaseProbe database;
    @Inject
    private ConnectionPool pool;

    private String userOfPool;

    @PostConstruct
    void start() {
        userOfPool = settings.text(Setting.PG_USER);
    }

    @Override
    public String name() {
        return "user-rotation";
    }

    @Override
    public Duration pause() {
        return driver.userOfFile().isPresent() ? Duration.ofSeconds(2) : Duration.ofDays(1);
    }

    @Override
    public synchronized void run(PeriodicJob.Run run) {
        String named = driver.userOfFile().orElse(userOfPool);
        if (named.equals(userOfPool)) {
            return;
        }
        try {
            // the file of the password may be written later, and until then only the old connections work
            String user = database.logIn();
            pool.renew();
            userOfPool = named;
            LOG.log(System.Logger.Level.INFO, LogText.of("Replacing all database connections with those of the user " + user));
        } catch (IllegalStateException | JMException e) {
            run.failed("changing to the new database user", e);
        }
    }
}
