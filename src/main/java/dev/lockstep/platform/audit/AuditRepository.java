package dev.lockstep.platform.audit;

import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.security.Caller;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;

/** Writes, reads and deletes entries of the audit log. */
@ApplicationScoped
public class AuditRepository extends PipelineRepository {
    private static final String ADD = """
        insert into lockstep.audit_entry (tenant, author, address, action, subject, status, detail, created_at)
        values (?, ?, ?, ?, ?, ?, ?, clock_timestamp())""";

    private static final String DELETE_OLD = """
        delete from lockstep.audit_entry where id = any (array(
            select id from lockstep.audit_entry where created_at < statement_timestamp() - make_interval(days => ?::int)
            order by id offset ? limit ? for update skip locked))""";

    void add(Caller caller, String address, String action, String subject, int status, String detail) {
        change(ADD, caller.tenant(), caller.producerSub(), address, action, subject, status, detail);
    }

    /** The newest entries of a tenant. @param before only those with a lower id */
    List<AuditEntry> list(UUID tenant, long before, int limit) {
        return entities.createQuery("select e from AuditEntry e where e.tenant = :tenant and e.id < :before order by e.id desc", AuditEntry.class)
            .setParameter("tenant", tenant).setParameter("before", before).setMaxResults(limit).getResultList();
    }

    /**
     * Deletes entries that are older than so many days.
     *
     * @param skipped how many rows to leave alone at the front
     * @return whether there may be more
     */
    boolean deleteOld(long days, int skipped, int limit) {
        return change(DELETE_OLD, days, skipped, limit).count() == limit;
    }
}
