package dev.lockstep.group;

import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.job.AdviceJob;
import dev.lockstep.platform.wake.AfterCommit;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Warns if a new group skips the existing messages of its queue only because that is the default. */
@NullMarked
@ApplicationScoped
public class LateStartWarning {
    @Inject
    private AfterCommit afterCommit;
    @Inject
    private AdviceJob advice;
    @Inject
    private LateStartRepository starts;

    /** @param made how many of the groups the current transaction will have registered */
    void watch(UUID tenant, Collection<Registration> registrations, Rows<Long> made) {
        // a registration with a start time restores a deleted group for its running consumers, so it skips no messages
        List<Registration> unasked = registrations.stream()
            .filter(one -> one.mode() == SubscriptionMode.NEW_UNASKED && one.startAt() == null).toList();
        if (!unasked.isEmpty()) {
            afterCommit.run(() -> {
                if (made.first().orElseThrow() > 0) {
                    unasked.forEach(one -> advice.check(() -> warning(tenant, one)));
                }
            });
        }
    }

    private Optional<String> warning(UUID tenant, Registration one) {
        return !starts.hasOlderMessages(tenant, one.queue(), one.group()) ? Optional.empty()
            : Optional.of("The new group " + one.group() + " starts at the end of the queue " + one.queue() + ", and skips the messages"
                + " that are already there. To get them, seek the group to an earlier time (docs/api/groups.md). To choose where a group"
                + " starts, pop with subscriptionMode=all or new, or set LOCKSTEP_DEFAULT_SUBSCRIPTION_MODE");
    }
}
