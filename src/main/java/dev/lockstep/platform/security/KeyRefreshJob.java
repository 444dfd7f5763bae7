package dev.lockstep.platform.security;

import dev.lockstep.platform.job.PeriodicJob;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Reads the keys of the identity provider again while no token arrives, so that a withdrawn key does not pass once more. */
@NullMarked
@ApplicationScoped
public class KeyRefreshJob implements PeriodicJob {
    @Inject
    private AccessControl access;

    @Override
    public String name() {
        return "token-keys";
    }

    @Override
    public Duration pause() {
        return access.requiresTokens() ? Duration.ofSeconds(1) : Duration.ofDays(1);
    }

    @Override
    public void run(PeriodicJob.Run run) {
        access.refreshKeys();
    }
}
