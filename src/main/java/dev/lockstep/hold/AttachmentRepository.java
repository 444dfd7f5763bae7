package dev.lockstep.hold;

import jakarta.persistence.EntityManager;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds what an application attaches to one transaction: persistence contexts, synchronizations, and resources such as transaction-scoped
 * beans. JTA cannot list them, so this reads the fields of the server's classes. Whatever it does not recognize counts as the
 * application's, so another version of a server can only cost speed.
 */
@NullMarked
public final class AttachmentRepository {
    /** Narayana's XA resources. Lockstep can reset only its own connection between messages. */
    private static final String ENLISTED = "_resources";

    /** The classes that hold attachments, each with the fields that lead to them. */
    private static final Map<String, List<String>> HOLDERS = Map.of(
        "org.wildfly.transaction.client.LocalTransaction", List.of("transaction"),
        "org.wildfly.transaction.client.AbstractTransaction$AssociatingSynchronization", List.of("sync"),
        "com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple", List.of("_txLocalResources", "_theTransaction", ENLISTED),
        "com.arjuna.ats.internal.jta.transaction.arjunacore.AtomicAction", List.of("_synchs"),
        "com.arjuna.ats.internal.jta.resources.arjunacore.SynchronizationImple", List.of("_theSynch"),
        "org.jboss.as.txn.service.internal.tsr.JCAOrderedLastSynchronizationList", List.of("preJcaSyncs"),
        "org.jboss.as.jpa.container.ScopedObjects", List.of("em", "statelessSession"),
        "com.sun.enterprise.transaction.JavaEETransactionImpl",
        List.of("syncs", "interposedSyncs", "userResourceMap", "txEntityManagerMap", "extendedEntityManagerMap"),
        "com.sun.ejb.containers.ContainerSynchronization", List.of("beans", "pmSyncs"),
        "com.sun.enterprise.container.common.impl.PhysicalEntityManagerWrapper", List.of("em"));

    /** The bookkeeping of pools, containers, an injected {@code JMSContext} and Lockstep, which no application can observe. */
    private static final List<String> INVISIBLE = List.of("org.jboss.jca.", "org.jboss.as.jpa.transaction.",
        "org.wildfly.extension.messaging.", "com.arjuna.ats.jta.cdi.TransactionScopeCleanup", "com.sun.enterprise.resource.",
        "dev.lockstep.platform.wake.AfterCommit",
        "dev.lockstep.jms.adapter.DataSourceWatch", "dev.lockstep.platform.database.MoveGuard",
        "dev.lockstep.jms.context.SessionContext", "org.eclipse.persistence.internal.jpa.transaction.JTATransactionWrapper");

    /** The synchronization that a provider of JPA registers for each persistence context. */
    private static final List<String> FLUSHES = List.of("org.hibernate.resource.transaction.", "org.eclipse.persistence.transaction.");

    private record Kind(List<Field> fields, boolean isInvisible, boolean isFlush) {
    }

    /** A field as the last scan found it. Attachments are only added, so the size of a collection shows whether it has changed. */
    private record Scanned(Field field, Object holder, @Nullable Object value, int size) {
        @SuppressWarnings("ReferenceEquality")
        boolean isCurrent() {
            return read(field, holder) == value && (size < 0 || sizeOf(value) == size);
        }
    }

    /** Not a {@code ClassValue}, which would keep Lockstep's class loader alive in the server's classes. */
    private static final Map<String, Kind> KINDS = new ConcurrentHashMap<>();

    private final Transaction transaction;
    private final Set<Object> initial = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<EntityManager> contexts = new ArrayList<>();
    private final List<Object> others = new ArrayList<>();
    private final PersistenceContextRepository state;
    private final boolean isReadable;
    private final List<Scanned> scanned = new ArrayList<>();
    /** A resource without a value could get one, and the size of its map would stay the same. */
    private boolean hasEmptyResource;
    private int enlisted;
    private int flushes;

    /**
     * Records what the transaction has before the application runs.
     *
     * @param probe a registered synchronization. If it is not found, those of the application would not be found either
     */
    public AttachmentRepository(Transaction transaction, Synchronization probe) {
        this.transaction = transaction;
        scan();
        initial.addAll(others);
        others.clear();
        state = new PersistenceContextRepository(contexts);
        isReadable = initial.contains(probe) && !contexts.isEmpty();
    }

    /**
     * Flushes and clears the persistence contexts, unless the application has attached something that only a commit can end.
     *
     * @return that attachment, for the log
     * @throws RuntimeException if a flush fails
     */
    public Optional<String> detach() {
        Optional<String> obstacle = findObstacle();
        List<EntityManager> used = new ArrayList<>(contexts);
        used.removeIf(context -> !state.mayHaveEntities(context));
        if (obstacle.isEmpty() && !used.isEmpty()) {
            used.forEach(EntityManager::flush);
            // entity callbacks may have attached more
            obstacle = findObstacle();
            if (obstacle.isEmpty() && !contexts.stream().filter(state::mayHaveEntities).allMatch(used::contains)) {
                obstacle = Optional.of("an entity callback that uses another persistence context");
            }
            if (obstacle.isEmpty()) {
                used.forEach(EntityManager::clear);
            }
        }
        return obstacle;
    }

    /** Whether the application has attached nothing, and loaded no entity, since {@link #detach}. */
    public boolean isStillDetached() {
        if (findObstacle().isPresent()) {
            return false;
        }
        for (EntityManager context : contexts) {
            if (state.mayHaveEntities(context)) {
                return false;
            }
        }
        return true;
    }

    private Optional<String> findObstacle() {
        if (!isReadable || hasBecomeDistributed()) {
            return Optional.of("a transaction that Lockstep cannot inspect");
        }
        if (mayHaveChanged()) {
            scan();
        }
        if (enlisted > 1) {
            return Optional.of("a second XA resource");
        }
        if (!others.isEmpty()) {
            return Optional.of(others.get(0) instanceof Synchronization callback ? "the synchronization " + callback.getClass().getName()
                : "a transaction-scoped bean or resource");
        }
        if (flushes > contexts.size()) {
            return Optional.of("a persistence context that the application manages");
        }
        for (EntityManager context : contexts) {
            Optional<String> obstacle = state.findObstacle(context);
            if (obstacle.isPresent()) {
                return obstacle;
            }
        }
        return Optional.empty();
    }

    /** With an XA resource, Payara hands its synchronizations to another object. */
    private boolean hasBecomeDistributed() {
        try {
            return transaction.getClass().getName().startsWith("com.sun.")
                && !(Boolean) transaction.getClass().getMethod("isLocalTx").invoke(transaction);
        } catch (ReflectiveOperationException e) {
            return true;
        }
    }

    private boolean mayHaveChanged() {
        for (Scanned field : scanned) {
            if (!field.isCurrent()) {
                return true;
            }
        }
        return hasEmptyResource;
    }

    private void scan() {
        scanned.clear();
        hasEmptyResource = false;
        contexts.clear();
        others.clear();
        flushes = 0;
        visit(transaction, transaction);
    }

    /** A resource is identified by its key, and anything else by itself. */
    private void visit(Object identity, Object attachment) {
        Kind kind = kindOf(attachment);
        if (attachment instanceof EntityManager context) {
            contexts.add(context);
        } else if (kind.isFlush()) {
            flushes++;
        } else if (!kind.fields().isEmpty()) {
            for (Field field : kind.fields()) {
                visitField(field, attachment);
            }
        } else if (!kind.isInvisible() && !initial.contains(identity) && !kindOf(identity).isInvisible()) {
            others.add(identity);
        }
    }

    private void visitField(Field field, Object holder) {
        Object value = read(field, holder);
        int size = sizeOf(value);
        if (size >= 0 || !Modifier.isFinal(field.getModifiers())) {
            scanned.add(new Scanned(field, holder, value, size));
        }
        if (field.getName().equals(ENLISTED)) {
            enlisted = size;
        } else if (value instanceof Map<?, ?> resources) {
            resources.forEach((key, resource) -> {
                hasEmptyResource |= resource == null;
                // WildFly keeps the transaction and its list of synchronizations among the resources too
                if (resource != null && !(resource instanceof Transaction) && !isHolderOfSynchronizations(resource)) {
                    visit(key, resource);
                }
            });
        } else if (value instanceof Collection<?> all) {
            for (Object one : all) {
                visit(one, one);
            }
        } else if (value != null) {
            visit(value, value);
        }
    }

    private static @Nullable Object read(Field field, Object holder) {
        try {
            return field.get(holder);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Negative unless it is a map or a collection. */
    private static int sizeOf(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map.size() : value instanceof Collection<?> all ? all.size() : -1;
    }

    private static boolean isHolderOfSynchronizations(Object resource) {
        return resource instanceof Synchronization && !kindOf(resource).fields().isEmpty();
    }

    private static Kind kindOf(Object attachment) {
        String name = attachment.getClass().getName();
        Kind known = KINDS.get(name);
        return known != null ? known : KINDS.computeIfAbsent(name, any -> new Kind(fieldsOf(attachment.getClass()),
            INVISIBLE.stream().anyMatch(name::startsWith), FLUSHES.stream().anyMatch(name::startsWith)));
    }

    /** Empty unless the class is a holder with all expected fields. */
    private static List<Field> fieldsOf(Class<?> type) {
        List<String> names = HOLDERS.getOrDefault(type.getName(), List.of());
        List<Field> fields = names.isEmpty() ? List.of() : Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(one -> Stream.of(one.getDeclaredFields())).filter(field -> names.contains(field.getName()) && field.trySetAccessible())
            .toList();
        return fields.size() == names.size() ? fields : List.of();
    }
}
