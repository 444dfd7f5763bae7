package dev.lockstep.jobs;

import dev.lockstep.browse.DeliveryStatus;
import dev.lockstep.browse.DeliveryStatusRepository;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.hold.HeldMessages;
import dev.lockstep.message.MessageKey;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads jobs together with what their groups do with them, in the current transaction. It locks nothing. */
@NullMarked
@ApplicationScoped
public class JobReader {
    @Inject
    private JobRepository jobs;
    @Inject
    private DeliveryStatusRepository standings;
    @Inject
    private HeldMessages held;

    JobView status(JobName name) {
        return read(() -> List.of(jobs.find(name))).getFirst().view();
    }

    List<JobDecision> read(Supplier<List<Job>> finder) {
        return confirm(decide(finder.get()), finder);
    }

    /** The delivery statuses are read in another snapshot, so they are valid only if the jobs are the same before and after it. */
    List<JobDecision> confirm(List<JobDecision> first, Supplier<List<Job>> finder) {
        List<JobDecision> decisions = first;
        while (true) {
            List<Job> before = decisions.stream().map(JobDecision::job).toList();
            List<Job> after = appended(before.stream()).allMatch(job -> job.stored().isEmpty()) ? before : finder.get();
            if (after.equals(before)) {
                return decisions;
            }
            decisions = decide(after);
        }
    }

    List<JobDecision> decide(List<Job> found) {
        Map<MessageKey, List<DeliveryStatus>> ofGroups =
            standings.ofMessagesInAllGroups(appended(found.stream()).flatMap(job -> job.stored().stream()).toList());
        return found.stream().map(job -> JobDecision.of(job, appended(Stream.of(job)).flatMap(own -> own.stored().stream())
            .flatMap(message -> ofGroups.getOrDefault(message, List.of()).stream()).map(this::runningIfHeld).toList())).toList();
    }

    private DeliveryStatus runningIfHeld(DeliveryStatus status) {
        CursorKey cursor = new CursorKey(Long.parseLong(status.partitionId()), status.consumerGroup());
        return held.isCompletedAhead(cursor, status.offset()) ? status.inFirstAttempt() : status;
    }

    static Stream<Job.Appended> appended(Stream<Job> jobs) {
        return jobs.filter(Job.Appended.class::isInstance).map(Job.Appended.class::cast);
    }
}
