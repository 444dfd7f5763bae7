package dev.lockstep.schedule;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.queue.EncryptedQueueRepository;
import dev.lockstep.queue.EncryptionBegins;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A schedule keeps its payload as plain text, so an encrypted queue and a schedule with a payload exclude each other. */
@NullMarked
@ApplicationScoped
public class SchedulePayloads {
    private static final int MAX_NAMED = 5;

    @Inject
    private ScheduleRepository schedules;
    @Inject
    private EncryptedQueueRepository encryption;

    /** Refuses a new payload for an encrypted queue. */
    void requireNoSecret(UUID tenant, Push message) {
        if (hasPayload(message) && !encryption.staysPlain(tenant, message.queue())) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "payload must be {} or null, because the queue " + message.queue()
                + " is encrypted and a schedule is not. Let the consumer look the data up");
        }
    }

    void requireNone(@Observes EncryptionBegins change) {
        requireNone(schedules.withPayload(change.tenant(), change.queue()).stream().map(ScheduleRepository.Named::name));
    }

    /** Judges the schedules as they will be once a deployment has started, and has replaced its former ones by these. */
    public void requireNoneAfter(EncryptionBegins change, String deployment, List<ScheduleDefinition> declared) {
        List<ScheduleDefinition> ofQueue = declared.stream().filter(one -> one.message().queue().equals(change.queue())).toList();
        Stream<String> others = schedules.withPayload(change.tenant(), change.queue()).stream()
            .filter(stored -> !deployment.equals(stored.declaredBy())).map(ScheduleRepository.Named::name)
            .filter(name -> ofQueue.stream().noneMatch(one -> one.name().equals(name)));
        requireNone(Stream.concat(ofQueue.stream().filter(one -> hasPayload(one.message())).map(ScheduleDefinition::name), others));
    }

    private static void requireNone(Stream<String> withPayload) {
        List<String> names = withPayload.limit(MAX_NAMED).toList();
        if (!names.isEmpty()) {
            throw new Refusal(ErrorCode.CONFLICT, "encryptionEnabled cannot become true while a schedule of the queue has a payload, which"
                + " is stored as plain text: " + String.join(", ", names) + ". Set its payload to {} or null, or delete it");
        }
    }

    private static boolean hasPayload(Push message) {
        return !Set.of("{}", "null").contains(message.payload().compact().text());
    }
}
