package dev.lockstep.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.storage.StorageRepository.Measurement;
import dev.lockstep.storage.StorageRepository.QueueUsage;
import dev.lockstep.storage.StorageRepository.TableUsage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/resources/storage}: what is stored, by the last measurement. */
@NullMarked
@Path("/api/v1/resources/storage")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
@QueueFrom(Source.NOWHERE)
public class StorageResource {
    private static final int MAX_QUEUES = 100;

    @Inject
    private StorageJob job;

    @Inject
    private Storage storage;

    @Inject
    private Settings settings;

    @Inject
    private CurrentCaller caller;

    /**
     * The caller's largest queues. Only the default tenant learns about the whole {@code cell}. A retention of 0 is for ever.
     *
     * @param truncated whether {@code queues} leaves smaller ones out
     */
    public record StorageReport(@Nullable String shortage, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable CellUsage cell,
                                List<QueueUsage> queues, boolean truncated, long deadLetterRetentionSeconds, long archiveRetentionSeconds) {
    }

    /** What all tenants of a cell store. A budget of 0 is none. */
    public record CellUsage(long usedBytes, long fileBytes, @Nullable Long dailyGrowthBytes, long budgetBytes, List<TableUsage> tables) {
    }

    /** Reads no database. */
    @GET
    public StorageReport report() {
        Measurement latest = job.latest().orElseThrow(() -> new Refusal(ErrorCode.RETRY, "the storage has not been measured yet"));
        CellUsage cell = new CellUsage(latest.usedBytes(), latest.fileBytes(), latest.growthPerDay(), job.budget(), latest.tables());
        Listed<QueueUsage> queues = Listed.of(job.queues(caller.get().tenant()), MAX_QUEUES);
        return new StorageReport(storage.shortage().orElse(null), caller.get().isOperator() ? cell : null, queues.rows(),
            queues.truncated(), settings.number(Setting.DEAD_LETTER_RETENTION_S), settings.number(Setting.ARCHIVE_RETENTION_S));
    }
}
