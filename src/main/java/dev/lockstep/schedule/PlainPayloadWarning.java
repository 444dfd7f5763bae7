package dev.lockstep.schedule;

import dev.lockstep.platform.input.Warnings;
import dev.lockstep.queue.QueueRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Warns that a schedule keeps its payload as plain text, although its queue is encrypted. */
@NullMarked
@ApplicationScoped
public class PlainPayloadWarning {
    @Inject
    private QueueRepository queues;

    /** To be called in the transaction that saves the schedule. */
    void check(UUID tenant, ScheduleDefinition schedule) {
        String queue = schedule.message().queue();
        if (queues.isEncrypted(tenant, queue)) {
            Warnings.addOrLog("payload is stored as plain text in the schedule " + Warnings.shown(schedule.name()) + ", although the queue "
                + Warnings.shown(queue) + " is encrypted");
        }
    }
}
