package dev.lockstep.hold;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.wake.NotificationListener;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Says that this node lives, once it has a transactional handler. */
@NullMarked
@ApplicationScoped
public class HeartbeatJob implements PeriodicJob {
    private final String holder = HexFormat.of().toHexDigits(new SecureRandom().nextInt(), 6);
    @Inject
    private HeartbeatRepository heartbeats;
    @Inject
    private NotificationListener nodes;
    @Inject
    private Transactions transactions;
    private volatile boolean hasBegun;
    private volatile @Nullable Run latestRun;

    /** Returns the holder of this node's transactional leases. */
    String begin() {
        hasBegun = true;
        Optional.ofNullable(latestRun).ifPresent(Run::repeat);
        return holder;
    }

    @Override
    public String name() {
        return "heartbeat";
    }

    @Override
    public Duration pause() {
        return hasBegun ? Hearing.BEAT : Duration.ofDays(1);
    }

    @Override
    public void run(Run run) {
        latestRun = run;
        if (hasBegun) {
            transactions.run(() -> heartbeats.record(nodes.node(), Map.of(holder, HeartbeatRepository.OF_NODE)));
        }
    }
}
