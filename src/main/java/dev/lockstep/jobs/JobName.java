package dev.lockstep.jobs;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.Push;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the sender of a job knows of it. */
@NullMarked
public record JobName(UUID tenant, String queue, String partition, String transactionId) {

    /**
     * Checks the parts of a name.
     *
     * @param partition null or empty for the default partition
     * @throws Refusal bad_request if no job can have this name
     */
    static JobName of(UUID tenant, @Nullable String queue, @Nullable String partition, @Nullable String transactionId) {
        JobName name = new JobName(tenant, require("queue", queue),
            partition == null || partition.isEmpty() ? Push.DEFAULT_PARTITION : require("partition", partition),
            require("transactionId", transactionId));
        if (!Names.fit(name.queue, name.partition)) {
            throw new Refusal(ErrorCode.BAD_REQUEST,
                "the names of a queue and its partition take more than " + Names.BUDGET_BYTES + " bytes");
        }
        return name;
    }

    private static String require(String part, @Nullable String text) {
        if (text == null || text.isEmpty()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, part + " is required");
        }
        String fault = Names.fault(text);
        if (fault != null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, part + " contains " + fault);
        }
        return text;
    }
}
