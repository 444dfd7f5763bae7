package dev.lockstep.spring.internal.startup;

import dev.lockstep.client.AbandonedSchedule;
import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.spring.internal.startup.ListenerDiscovery.Listener;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;

/** Warns once about each schedule that no application declares any more, and that pushes to a running listener. */
@NullMarked
final class AbandonedScheduleWarning {
    private static final Log LOG = LogFactory.getLog(AbandonedScheduleWarning.class);
    /** How a server or a gateway answers a call that it will never allow. */
    private static final Set<Integer> REFUSALS = Set.of(400, 401, 403, 404, 405, 501);

    private final LockstepClient client;
    private final Predicate<String> isOwn;
    private Set<Map.Entry<String, String>> warned = Set.of();
    private boolean isRefused;

    /** @param isOwn whether this instance declares the schedule of a name, and so has only failed to renew it */
    AbandonedScheduleWarning(LockstepClient client, Predicate<String> isOwn) {
        this.client = client;
        this.isOwn = isOwn;
    }

    synchronized void check(Collection<Listener> running) {
        if (running.isEmpty() || isRefused) {
            return;
        }
        try {
            warn(client.abandonedSchedules(), running);
        } catch (RuntimeException e) {
            // a token need not allow it, and the health indicator reports a server that is down
            isRefused = e instanceof CallFailedException failed && REFUSALS.contains(failed.status());
            LOG.debug("The schedules cannot be read", e);
        }
    }

    private void warn(List<AbandonedSchedule> abandoned, Collection<Listener> running) {
        Set<Map.Entry<String, String>> found = new HashSet<>();
        for (AbandonedSchedule schedule : abandoned) {
            for (Listener listener : running) {
                Map.Entry<String, String> pair = Map.entry(schedule.name(), listener.name());
                if (schedule.feeds(listener.subscription()) && !isOwn.test(schedule.name()) && found.add(pair) && !warned.contains(pair)) {
                    LOG.warn("The listener " + listener.name() + " may get runs that it does not expect. " + schedule.advice());
                }
            }
        }
        warned = found;
    }
}
