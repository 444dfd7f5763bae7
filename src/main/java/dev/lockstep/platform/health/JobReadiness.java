package dev.lockstep.platform.health;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.job.JobLoops;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/** Not ready if a periodic job is stuck: such a server may no longer follow the operator's switches, for example. Names the jobs. */
@Readiness
@ServerWide
@ApplicationScoped
public class JobReadiness implements HealthCheck {
    @Inject
    private JobLoops jobs;
    @Inject
    private ServerPhase phase;

    @Override
    public HealthCheckResponse call() {
        // this thread cannot create beans that need the application's resources
        List<String> stuck = phase.isStarted() ? jobs.stuck() : List.of();
        HealthCheckResponseBuilder response = HealthCheckResponse.named("periodic jobs").status(stuck.isEmpty());
        return (stuck.isEmpty() ? response : response.withData("stuck", String.join(", ", stuck))).build();
    }
}
