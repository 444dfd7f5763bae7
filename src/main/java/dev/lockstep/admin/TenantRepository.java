package dev.lockstep.admin;

import dev.lockstep.archive.ArchiveRepository;
import dev.lockstep.history.TraceRepository;
import dev.lockstep.kv.KvRepository;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.idempotency.KeptResponseRepository;
import dev.lockstep.schedule.ScheduleRepository;
import dev.lockstep.stream.StreamRepository;
import dev.lockstep.timer.TimerRepository;
import dev.lockstep.transaction.StepHistoryRepository;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;

/** Finds and deletes what a tenant owns. Rows are locked in the order that all writers of their table share. */
@ApplicationScoped
public class TenantRepository extends PipelineRepository {
    // also queues that buffered messages will create, and deleted ones that were encrypted
    private static final String QUEUES = """
        select name from lockstep.queue where tenant = ? and name > ?
        union
        select queue_name from lockstep.buffered_message where tenant = ? and queue_name > ?
        union
        select name from lockstep.encrypted_queue where tenant = ? and name > ?
        order by name limit ?""";

    /** What a tenant owns besides its queues, in the order in which a purge deletes it: a schedule or timer creates its queue again. */
    enum Part {
        SCHEDULES(ScheduleRepository.PURGE_SCHEDULES),
        TIMERS(TimerRepository.PURGE_TIMERS),
        KEYS(KvRepository.PURGE_KEYS),
        ARCHIVE(ArchiveRepository.PURGE_ARCHIVE),
        TRACE_NAMES(TraceRepository.PURGE_TRACE_NAMES),
        TRACES(TraceRepository.PURGE_TRACES),
        RECORDED_STEPS(StepHistoryRepository.PURGE_RECORDED_STEPS),
        /** Skips what running cycles write; that is deleted with the queries. */
        STREAM_STATE(StreamRepository.PURGE_STREAM_STATE),
        KEPT_RESPONSES(KeptResponseRepository.PURGE_KEPT_RESPONSES),
        STREAM_QUERIES(StreamRepository.PURGE_STREAM_QUERIES);

        private final String deleteSome;

        Part(String deleteSome) {
            this.deleteSome = deleteSome;
        }
    }

    /** Names of the tenant's queues that come after a name, in order. */
    List<String> queues(UUID tenant, String after, int limit) {
        return select(QUEUES, row -> row.getString("name"), tenant, after, tenant, after, tenant, after, limit).list();
    }

    /** Deletes at most so many rows; returns how many. */
    int deleteSome(Part part, UUID tenant, int limit) {
        return change(part.deleteSome, tenant, limit).count();
    }
}
