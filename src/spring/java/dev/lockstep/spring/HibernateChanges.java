package dev.lockstep.spring;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the changes that a Hibernate session has not written. Hibernate is optional, so its public SPI is called by reflection. */
@NullMarked
final class HibernateChanges {
    private HibernateChanges() {
    }

    /** False for the delegate of another provider. */
    static boolean existIn(Object session) {
        if (ClassUtils.getMethodIfAvailable(session.getClass(), "isDirty") == null) {
            return false;
        }
        try {
            return Boolean.TRUE.equals(call(session, "isDirty")) && !onlySeemsDirty(session);
        } catch (RuntimeException cannotBeWritten) {
            return true;
        }
    }

    /** Whether it has dirty attributes, and each of them is unchanged, or has been stored by another transaction. */
    private static boolean onlySeemsDirty(Object session) {
        if (hasDirtyCollection(session) || Boolean.TRUE.equals(call(get(session, "getActionQueue"), "areInsertionsOrDeletionsQueued"))) {
            return false;
        }
        boolean hasSuchAttribute = false;
        for (Map.Entry<?, ?> entity : (Map.Entry<?, ?>[]) get(get(session, "getPersistenceContext"), "reentrantSafeEntityEntries")) {
            Object persister = get(entity.getValue(), "getPersister");
            Object[] types = (Object[]) get(persister, "getPropertyTypes");
            Object[] values = (Object[]) get(persister, "getValues", entity.getKey());
            Object[] snapshot = (Object[]) call(entity.getValue(), "getLoadedState");
            if (snapshot == null) {
                continue;
            }
            List<Integer> dirty = indexes(call(persister, "findDirty", values, snapshot, entity.getKey(), session));
            List<Integer> changed = dirty.stream().filter(one -> hasChanged(session, types[one], values[one], snapshot[one])).toList();
            if (!changed.isEmpty()) {
                Object[] row = (Object[]) call(persister, "getDatabaseSnapshot", get(entity.getValue(), "getId"), session);
                if (row == null || changed.stream().anyMatch(one -> !isStored(session, types[one], values[one], row[one]))) {
                    return false;
                }
            }
            hasSuchAttribute |= !dirty.isEmpty();
        }
        return hasSuchAttribute;
    }

    private static boolean hasDirtyCollection(Object session) {
        List<Object> collections = new ArrayList<>();
        BiConsumer<Object, Object> add = (collection, entry) -> collections.add(collection);
        call(get(session, "getPersistenceContext"), "forEachCollectionEntry", add, true);
        return collections.stream().anyMatch(collection -> Boolean.TRUE.equals(call(collection, "isDirty")));
    }

    /** A column rounds times and decimals, and has only the id of another entity. Hibernate does not read embedded values back. */
    private static boolean isStored(Object session, Object type, @Nullable Object value, @Nullable Object column) {
        if (value instanceof Temporal time && time.isSupported(ChronoUnit.MILLIS) && column instanceof Temporal rounded) {
            return ChronoUnit.MILLIS.between(rounded, time) == 0;
        }
        if (value instanceof BigDecimal decimal && column instanceof BigDecimal rounded) {
            return decimal.setScale(rounded.scale(), RoundingMode.HALF_UP).compareTo(rounded) == 0;
        }
        return Boolean.TRUE.equals(call(type, "isEntityType"))
            ? Boolean.FALSE.equals(call(type, "isModified", column, value, new boolean[] {true}, session))
            : !hasChanged(session, type, value, column);
    }

    private static List<Integer> indexes(@Nullable Object found) {
        return found instanceof int[] some ? IntStream.of(some).boxed().toList() : List.of();
    }

    /** An attribute whose class has no {@code equals}, such as one that is converted to JSON, is always dirty. */
    private static boolean hasChanged(Object session, Object type, @Nullable Object value, @Nullable Object before) {
        boolean hasEquals = Boolean.TRUE.equals(call(type, "isEqual", value, call(type, "deepCopy", value, get(session, "getFactory"))));
        return hasEquals ? !Boolean.TRUE.equals(call(type, "isEqual", value, before))
            : !Objects.deepEquals(stored(type, value), stored(type, before));
    }

    /** The value of the column, or null if the attribute has no converter. */
    private static @Nullable Object stored(Object type, @Nullable Object value) {
        Object converter = ClassUtils.getMethodIfAvailable(type.getClass(), "getValueConverter") == null ? null
            : call(type, "getValueConverter");
        return converter == null ? null : call(converter, "toRelationalValue", value);
    }

    private static Object get(Object target, String name, @Nullable Object... arguments) {
        return Objects.requireNonNull(call(target, name, arguments), name);
    }

    private static @Nullable Object call(Object target, String name, @Nullable Object... arguments) {
        Method method = Stream.of(target.getClass().getMethods())
            .filter(one -> one.getName().equals(name) && one.getParameterCount() == arguments.length).findFirst().orElseThrow();
        return ReflectionUtils.invokeMethod(ClassUtils.getInterfaceMethodIfPossible(method, target.getClass()), target, arguments);
    }
}
