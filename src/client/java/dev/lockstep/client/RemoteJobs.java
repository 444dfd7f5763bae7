package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.JobStatus;
import dev.lockstep.step.Jobs;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@link Jobs} over HTTP. A cancellation has an {@code Idempotency-Key}, so a repetition returns its outcome and cancels no other job. */
@NullMarked
final class RemoteJobs implements Jobs {
    /** Proxies resolve the segments . and .. of a path. With this header the server reads $. and $.. as these names. */
    private static final Map<String, String> DOTS = Map.of("x-lockstep-dots", "1");

    private final Calls calls;
    private final RepeatableCalls repeatable;

    RemoteJobs(Calls calls) {
        this.calls = calls;
        this.repeatable = new RepeatableCalls(calls);
    }

    @Override
    public JobStatus status(String queue, String transactionId) {
        return status(queue, "", transactionId);
    }

    @Override
    public JobStatus status(String queue, String partition, String transactionId) {
        JsonNode job = repeatable.send("GET", path(queue, partition, transactionId), "", DOTS, Duration.ZERO);
        return new JobStatus(constant(JobStatus.State.class, job.required("state")), StepJson.instant(job, "dueAt"),
            StepJson.stream(job.required("standings")).map(RemoteJobs::standing).toList());
    }

    @Override
    public Cancellation cancel(String queue, String transactionId) {
        return cancel(queue, "", transactionId);
    }

    @Override
    public Cancellation cancel(String queue, String partition, String transactionId) {
        return delete(path(queue, partition, transactionId));
    }

    @Override
    public Cancellation abort(String queue, String transactionId) {
        return abort(queue, "", transactionId);
    }

    @Override
    public Cancellation abort(String queue, String partition, String transactionId) {
        String path = path(queue, partition, transactionId);
        return delete(path + (path.contains("?") ? "&" : "?") + "abort=true");
    }

    private Cancellation delete(String path) {
        Map<String, String> headers = new HashMap<>(DOTS);
        headers.put("Idempotency-Key", calls.newKey());
        return constant(Cancellation.class, repeatable.send("DELETE", path, "", headers, Duration.ZERO).required("outcome"));
    }

    private static JobStatus.Standing standing(JsonNode row) {
        return new JobStatus.Standing(row.required("consumerGroup").asText(), constant(JobStatus.GroupState.class, row.required("state")),
            row.path("deliveries").asLong(), StepJson.instant(row, "leaseExpiresAt"), StepJson.instant(row, "nextAttemptAt"),
            row.at("/lastError/error").textValue());
    }

    private static <E extends Enum<E>> E constant(Class<E> type, JsonNode name) {
        return Enum.valueOf(type, name.asText().toUpperCase(Locale.ROOT));
    }

    private static String path(String queue, @Nullable String partition, String transactionId) {
        return "/api/v1/resources/queues/" + segment("queue", queue) + "/jobs/" + segment("transactionId", transactionId)
            + (partition == null || partition.isEmpty() ? "" : "?partition=" + Calls.encoded(partition));
    }

    private static String segment(String part, @Nullable String name) {
        if (name == null || name.isEmpty()) {
            throw new IllegalArgumentException(part + " is required");
        }
        return name.equals(".") || name.equals("..") ? "$" + name : Calls.encoded(name);
    }
}
