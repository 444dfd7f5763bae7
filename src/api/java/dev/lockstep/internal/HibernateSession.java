package dev.lockstep.internal;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The state of an application's Hibernate session that outlasts a flush and a clear. It is read by reflection, because applications bring
 * their own version of Hibernate. With another provider, every answer is false or null.
 *
 * @param session the delegate of an entity manager
 * @deprecated only the libraries of 1.2.0 use it
 */
@Deprecated(since = "1.4.0")
@NullMarked
public record HibernateSession(Object session) {
    /** Hibernate enables it for the whole session if an entity has a {@code @TenantId}. */
    private static final String TENANT_FILTER = "_tenantId";

    /** The values refer to no class of Lockstep, so they do not keep its class loader alive. */
    private static final ClassValue<Map<String, Optional<Method>>> GETTERS = new ClassValue<>() {
        @Override
        protected Map<String, Optional<Method>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /** Whether it has a filter, a fetch profile, or work that only a commit does, such as an optimistic lock or a revision of Envers. */
    public boolean needsCommit() {
        return get("getLoadQueryInfluencers", "getEnabledFilterNames") instanceof Set<?> filters
            && filters.size() > (filters.contains(TENANT_FILTER) ? 1 : 0)
            || Boolean.TRUE.equals(get("getLoadQueryInfluencers", "hasEnabledFetchProfiles"))
            || Boolean.TRUE.equals(get("getActionQueue", "hasBeforeTransactionActions"));
    }

    /** Such a cache learns of changes only at the commit, so a later message could read an old value from it. */
    public boolean hasSecondLevelCache() {
        return get("getFactory", "getCache", "getCacheRegionNames") instanceof Set<?> regions && !regions.isEmpty();
    }

    /** A session keeps the tenant for which it was opened. */
    public boolean hasTenant() {
        return get("getTenantIdentifierValue") != null || get("getTenantIdentifier") != null;
    }

    /** Other providers keep state that is not known here. EclipseLink, for one, has a shared cache by default. */
    public boolean isHibernate() {
        return get("getActionQueue", "hasBeforeTransactionActions") != null;
    }

    /** Whether a flush and a clear would do nothing. */
    public boolean isEmpty() {
        return get("getStatistics", "getEntityCount") instanceof Integer count && count == 0 && Boolean.FALSE.equals(get("isDirty"));
    }

    public boolean isReadOnly() {
        return Boolean.TRUE.equals(get("isDefaultReadOnly"));
    }

    /** Follows a chain of getters. Returns null if one does not exist. */
    public @Nullable Object get(String... getters) {
        Object value = session;
        for (String getter : getters) {
            value = value == null ? null : call(value, getter);
        }
        return value;
    }

    private static @Nullable Object call(Object target, String getter) {
        Optional<Method> method = GETTERS.get(target.getClass()).computeIfAbsent(getter, name -> find(target.getClass(), name));
        try {
            return method.isPresent() ? method.get().invoke(target) : null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Optional<Method> find(Class<?> type, String getter) {
        try {
            return Optional.of(type.getMethod(getter)).filter(Method::trySetAccessible);
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }
}
