package dev.lockstep.kv;

import dev.lockstep.kv.KvPages.PageRow;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.step.KeyResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads keys without locking them, for single gets, locks and the console. */
@NullMarked
@ApplicationScoped
public class KvEntryRepository extends PipelineRepository {
    @Inject
    private Settings settings;

    /** The key, unless it is absent or expired. */
    Optional<KeyResult.Entry> find(UUID tenant, KvKey key) {
        if (settings.number(Setting.KV_MAX_VALUE_BYTES) > CallMemory.UNCOUNTED) {
            takeMemory(tenant, key.namespace(), List.of(key.key()));
        }
        return entities.createQuery("""
                select e from KvEntry e
                where e.id.tenant = :tenant and e.id.namespace = :namespace and e.id.key = :key
                  and e.value is not null and (e.expiresAt is null or e.expiresAt > current_timestamp)""", KvEntry.class)
            .setParameter("tenant", tenant).setParameter("namespace", key.namespace()).setParameter("key", key.key())
            .getResultStream().map(KvEntry::result).findFirst();
    }

    /** A page of a namespace in byte order, without values, and one row more than the limit if there are more. */
    List<PageRow> page(UUID tenant, KvPages.PageRequest page) {
        return entities.createQuery("""
                select e.id.key, length(e.value), e.version, e.expiresAt, e.updatedAt,
                    case when e.expiresAt <= current_timestamp then true else false end
                from KvEntry e
                where e.id.tenant = :tenant and e.id.namespace = :namespace
                  and e.id.key >= :prefix and e.id.key < :end and e.id.key > :after and e.value is not null
                  and (:includeExpired = true or e.expiresAt is null or e.expiresAt > current_timestamp)
                order by e.id.key""", PageRow.class)
            .setParameter("tenant", tenant).setParameter("namespace", page.namespace()).setParameter("prefix", page.prefix())
            .setParameter("end", KvRepository.endOf(page.prefix())).setParameter("after", page.after())
            .setParameter("includeExpired", page.includeExpired()).setMaxResults(page.limit() + 1).getResultList();
    }

    /** The rows of these keys, expired ones included. */
    Map<String, KeyResult.Entry> find(UUID tenant, String namespace, List<String> keys) {
        takeMemory(tenant, namespace, keys);
        return entities.createQuery("""
                select e from KvEntry e
                where e.id.tenant = :tenant and e.id.namespace = :namespace and e.id.key in :keys and e.value is not null""",
                KvEntry.class)
            .setParameter("tenant", tenant).setParameter("namespace", namespace).setParameter("keys", keys)
            .getResultStream().map(KvEntry::result).collect(Collectors.toMap(KeyResult.Entry::key, Function.identity()));
    }

    private void takeMemory(UUID tenant, String namespace, List<String> keys) {
        takeMemoryFor("select octet_length(value) from lockstep.kv where tenant = ? and namespace = ? and key = any (?)",
            tenant, namespace, SqlArray.texts(keys));
    }

    /** A key that exists. The value is JSON text. */
    public record Held(String key, String value, Long version, Instant createdAt, Instant updatedAt, @Nullable Instant expiresAt) {
    }

    /** The keys that start with a prefix. For namespaces with few and short values. */
    List<Held> held(UUID tenant, String namespace, String prefix) {
        return entities.createQuery("""
                select e.id.key, e.value, e.version, e.createdAt, e.updatedAt, e.expiresAt
                from KvEntry e
                where e.id.tenant = :tenant and e.id.namespace = :namespace and e.id.key >= :prefix and e.id.key < :end
                  and e.value is not null and (e.expiresAt is null or e.expiresAt > current_timestamp)""", Held.class)
            .setParameter("tenant", tenant).setParameter("namespace", namespace).setParameter("prefix", prefix)
            .setParameter("end", KvRepository.endOf(prefix)).getResultList();
    }

    /** A namespace and the number of its rows, expired ones included. */
    public record Namespace(String namespace, Long keys) {
    }

    List<Namespace> namespaces(UUID tenant) {
        return entities.createQuery("""
                select e.id.namespace, count(e)
                from KvEntry e
                where e.id.tenant = :tenant and e.value is not null
                group by e.id.namespace
                order by e.id.namespace""", Namespace.class)
            .setParameter("tenant", tenant).getResultList();
    }
}
