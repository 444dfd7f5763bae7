package dev.lockstep.spring.internal.transaction;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/**
 * The changes that a Hibernate session had not written at some moment. Hibernate is optional, so its public SPI is called by reflection.
 * The session's own {@code isDirty} would not do: it runs {@code @PreUpdate} callbacks, which change entities.
 */
@NullMarked
final class HibernateChanges {
    static final HibernateChanges NONE = new HibernateChanges(0, 0);

    private static final Map<Signature, Method> METHODS = new ConcurrentReferenceHashMap<>();

    private record Signature(Class<?> type, String name, int parameters) {
    }

    /** @param key null unless the collection is a map */
    private record Element(@Nullable Object key, @Nullable Object value) {
    }

    private final int entities;
    private final int queuedActions;
    /** Copies of the attributes of the entities that may have changed. */
    private final IdentityHashMap<Object, @Nullable Object[]> attributes = new IdentityHashMap<>();
    /** Copies of the collections that have changed. */
    private final IdentityHashMap<Object, List<Element>> collections = new IdentityHashMap<>();

    private HibernateChanges(int entities, int queuedActions) {
        this.entities = entities;
        this.queuedActions = queuedActions;
    }

    /** Runs no SQL. Finds none in the delegate of another provider. */
    static HibernateChanges in(Object session) {
        if (!isOfHibernate(session)) {
            return NONE;
        }
        try {
            Map.Entry<?, ?>[] entries = entityEntries(session);
            HibernateChanges changes = new HibernateChanges(entries.length, countQueuedActions(session));
            for (Map.Entry<?, ?> entity : entries) {
                changes.copyAttributes(session, entity.getKey(), entity.getValue());
            }
            changedCollections(session).forEach((collection, persister) -> changes.copyElements(session, collection, persister));
            return changes;
        } catch (RuntimeException cannotBeCopied) {
            return NONE;
        }
    }

    /** How many entities it took to find these. */
    int cost() {
        return entities;
    }

    /** Whether the session has further changes by now. */
    boolean areExceededIn(Object session) {
        if (!isOfHibernate(session)) {
            return false;
        }
        try {
            return hasQueuedAction(session) || hasChangedCollection(session) || hasChangedEntity(session);
        } catch (RuntimeException cannotBeWritten) {
            return true;
        }
    }

    private static boolean isOfHibernate(Object session) {
        return ClassUtils.getMethodIfAvailable(session.getClass(), "getActionQueue") != null;
    }

    private static Map.Entry<?, ?>[] entityEntries(Object session) {
        return (Map.Entry<?, ?>[]) get(get(session, "getPersistenceContext"), "reentrantSafeEntityEntries");
    }

    private static int countQueuedActions(Object session) {
        Object queue = get(session, "getActionQueue");
        return (int) get(queue, "numberOfInsertions") + (int) get(queue, "numberOfDeletions");
    }

    private boolean hasQueuedAction(Object session) {
        return queuedActions == 0 ? is(get(session, "getActionQueue"), "areInsertionsOrDeletionsQueued")
            : countQueuedActions(session) > queuedActions;
    }

    @SuppressWarnings("ReferenceEquality")
    private void copyAttributes(Object session, Object entity, Object entry) {
        Object[] snapshot = (Object[]) call(entry, "getLoadedState");
        if (snapshot == null) {
            return;
        }
        Object persister = get(entry, "getPersister");
        Object[] types = (Object[]) get(persister, "getPropertyTypes");
        @Nullable Object[] values = (Object[]) get(persister, "getValues", entity);
        for (int one = 0; one < types.length; one++) {
            if (values[one] != snapshot[one]) {
                values[one] = copyOf(session, types[one], values[one]);
                attributes.put(entity, values);
            }
        }
    }

    /** A change that another transaction has stored does not count. */
    private boolean hasChangedEntity(Object session) {
        for (Map.Entry<?, ?> entity : entityEntries(session)) {
            Object persister = get(entity.getValue(), "getPersister");
            Object[] types = (Object[]) get(persister, "getPropertyTypes");
            Object[] styles = (Object[]) get(persister, "getPropertyCascadeStyles");
            Object[] values = (Object[]) get(persister, "getValues", entity.getKey());
            Object[] snapshot = (Object[]) call(entity.getValue(), "getLoadedState");
            if (snapshot == null) {
                continue;
            }
            @Nullable Object[] earlier = attributes.get(entity.getKey());
            for (int one = 0; earlier != null && one < types.length; one++) {
                if (isSame(session, types[one], values[one], earlier[one])
                        && !cascades(session, types[one], styles[one], values[one], earlier[one])) {
                    // hides the earlier change in our copy of the values
                    values[one] = snapshot[one];
                }
            }
            if (IntStream.range(0, types.length).anyMatch(one -> cascades(session, types[one], styles[one], values[one], snapshot[one]))) {
                return true;
            }
            List<Integer> dirty = indexes(call(persister, "findDirty", values, snapshot, entity.getKey(), session));
            List<Integer> changed = dirty.stream().filter(one -> hasChanged(session, types[one], values[one], snapshot[one])).toList();
            if (!changed.isEmpty()) {
                Object[] row = (Object[]) call(persister, "getDatabaseSnapshot", get(entity.getValue(), "getId"), session);
                if (row == null || changed.stream().anyMatch(one -> !isStored(session, types[one], values[one], row[one]))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether a flush would follow this attribute, to insert a new entity or to delete an orphan. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean cascades(Object session, Object type, Object style, @Nullable Object value, @Nullable Object before) {
        if (value == before) {
            return false;
        }
        if (value != null && is(type, "isComponentType")) {
            Object[] types = (Object[]) get(type, "getSubtypes");
            return IntStream.range(0, types.length).anyMatch(one -> cascades(session, types[one], get(type, "getCascadeStyle", one),
                call(type, "getPropertyValue", value, one), before == null ? null : call(type, "getPropertyValue", before, one)));
        }
        return is(type, "isEntityType") && (value != null && isNew(session, type, value)
            || before != null && is(style, "hasOrphanDelete") && is(session, "contains", before));
    }

    private static boolean isNew(Object session, Object type, Object entity) {
        if (is(session, "contains", entity)) {
            return false;
        }
        Object factory = get(session, "getFactory");
        Object id = call(get(factory, "getPersistenceUnitUtil"), "getIdentifier", entity);
        return id == null || call(get(type, "getAssociatedEntityPersister", factory), "getDatabaseSnapshot", id, session) == null;
    }

    private boolean hasChangedCollection(Object session) {
        return changedCollections(session).entrySet().stream().anyMatch(one -> !isAsCopied(session, one.getKey(), one.getValue()));
    }

    /** Each with its persister, which a new one lacks. */
    private static IdentityHashMap<Object, @Nullable Object> changedCollections(Object session) {
        IdentityHashMap<Object, @Nullable Object> changed = new IdentityHashMap<>();
        BiConsumer<Object, Object> check = (collection, entry) -> {
            Object persister = call(entry, "getLoadedPersister");
            if (is(collection, "isDirty") || hasUndetectedChange(collection, persister)) {
                changed.put(collection, persister);
            }
        };
        call(get(session, "getPersistenceContext"), "forEachCollectionEntry", check, true);
        return changed;
    }

    private void copyElements(Object session, Object collection, @Nullable Object persister) {
        collections.put(collection, elementsOf(collection, persister).stream().map(one -> persister == null ? one
            : new Element(one.key(), copyOf(session, get(persister, "getElementType"), one.value()))).toList());
    }

    private boolean isAsCopied(Object session, Object collection, @Nullable Object persister) {
        List<Element> copies = collections.get(collection);
        if (copies == null) {
            return false;
        }
        List<Element> elements = elementsOf(collection, persister);
        if (persister == null || elements.size() != copies.size()) {
            return elements.equals(copies);
        }
        Object type = get(persister, "getElementType");
        return IntStream.range(0, copies.size()).allMatch(one -> Objects.equals(elements.get(one).key(), copies.get(one).key())
            && isSame(session, type, elements.get(one).value(), copies.get(one).value()));
    }

    /** Of a collection that is not loaded, only the added ones. */
    private static List<Element> elementsOf(Object collection, @Nullable Object persister) {
        List<Element> elements = new ArrayList<>();
        Object entries = is(collection, "wasInitialized")
            ? get(collection, "entries", persister) : get(collection, "queuedAdditionIterator");
        ((Iterator<?>) entries).forEachRemaining(one -> elements.add(
            one instanceof Map.Entry<?, ?> pair ? new Element(pair.getKey(), pair.getValue()) : new Element(null, one)));
        return elements;
    }

    /** A collection does not notice a change inside an element, or one through the application's original reference. */
    private static boolean hasUndetectedChange(Object collection, @Nullable Object persister) {
        return persister != null && is(collection, "wasInitialized") && is(persister, "isMutable")
            && (is(collection, "isDirectlyAccessible") || is(get(persister, "getElementType"), "isMutable"))
            && !is(collection, "equalsSnapshot", persister);
    }

    /** A column rounds times and decimals, and has only the id of another entity. Hibernate does not read embedded values back. */
    private static boolean isStored(Object session, Object type, @Nullable Object value, @Nullable Object column) {
        if (value instanceof Temporal time && time.isSupported(ChronoUnit.MILLIS) && column instanceof Temporal rounded) {
            return ChronoUnit.MILLIS.between(rounded, time) == 0;
        }
        if (value instanceof BigDecimal decimal && column instanceof BigDecimal rounded) {
            return decimal.setScale(rounded.scale(), RoundingMode.HALF_UP).compareTo(rounded) == 0;
        }
        return is(type, "isEntityType")
            ? Boolean.FALSE.equals(call(type, "isModified", column, value, new boolean[] {true}, session))
            : !hasChanged(session, type, value, column);
    }

    private static List<Integer> indexes(@Nullable Object found) {
        return found instanceof int[] some ? IntStream.of(some).boxed().toList() : List.of();
    }

    /** An attribute whose class has no {@code equals}, such as one that is converted to JSON, is always dirty. */
    private static boolean hasChanged(Object session, Object type, @Nullable Object value, @Nullable Object before) {
        Object copy = copyOf(session, type, value);
        if (is(type, "isEqual", value, copy)) {
            return !is(type, "isEqual", value, before);
        }
        if (ClassUtils.getMethodIfAvailable(type.getClass(), "getValueConverter") == null) {
            return false;
        }
        Object converter = call(type, "getValueConverter");
        if (converter != null) {
            return !Objects.deepEquals(call(converter, "toRelationalValue", value), call(converter, "toRelationalValue", before));
        }
        // the text of a JSON attribute is its document. One that differs even for a copy tells nothing
        Object text = textOf(type, value);
        return text.equals(textOf(type, copy)) && !text.equals(textOf(type, before));
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Object session, Object type, @Nullable Object value, @Nullable Object copy) {
        return value == copy || !hasChanged(session, type, value, copy);
    }

    private static @Nullable Object copyOf(Object session, Object type, @Nullable Object value) {
        return call(type, "deepCopy", value, get(session, "getFactory"));
    }

    private static Object textOf(Object type, @Nullable Object value) {
        return value == null ? "null" : get(get(type, "getJavaTypeDescriptor"), "toString", value);
    }

    private static boolean is(Object target, String name, @Nullable Object... arguments) {
        return Boolean.TRUE.equals(call(target, name, arguments));
    }

    private static Object get(Object target, String name, @Nullable Object... arguments) {
        return Objects.requireNonNull(call(target, name, arguments), name);
    }

    private static @Nullable Object call(Object target, String name, @Nullable Object... arguments) {
        Method method = METHODS.computeIfAbsent(new Signature(target.getClass(), name, arguments.length), HibernateChanges::find);
        return ReflectionUtils.invokeMethod(method, target, arguments);
    }

    private static Method find(Signature wanted) {
        Method method = Stream.of(wanted.type().getMethods())
            .filter(one -> one.getName().equals(wanted.name()) && one.getParameterCount() == wanted.parameters()).findFirst().orElseThrow();
        return ClassUtils.getInterfaceMethodIfPossible(method, wanted.type());
    }
}
