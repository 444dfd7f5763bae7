package dev.lockstep.spring;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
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

    /** An attribute whose class has no {@code equals}, such as one that is converted to JSON, differs from its own snapshot. */
    private static boolean onlySeemsDirty(Object session) {
        if (Boolean.TRUE.equals(call(get(session, "getActionQueue"), "areInsertionsOrDeletionsQueued"))) {
            return false;
        }
        boolean hasSuchAttribute = false;
        for (Map.Entry<?, ?> entity : (Map.Entry<?, ?>[]) get(get(session, "getPersistenceContext"), "reentrantSafeEntityEntries")) {
            Object persister = get(entity.getValue(), "getPersister");
            Object[] values = (Object[]) get(persister, "getValues", entity.getKey());
            Object[] snapshot = (Object[]) call(entity.getValue(), "getLoadedState");
            if (snapshot == null) {
                continue;
            }
            int[] dirty = (int[]) call(persister, "findDirty", values, snapshot, entity.getKey(), session);
            for (int attribute : Objects.requireNonNullElse(dirty, new int[0])) {
                Object type = ((Object[]) get(persister, "getPropertyTypes"))[attribute];
                Object copy = call(type, "deepCopy", values[attribute], get(session, "getFactory"));
                if (Boolean.TRUE.equals(call(type, "isEqual", values[attribute], copy))
                        || !Objects.deepEquals(stored(type, values[attribute]), stored(type, snapshot[attribute]))) {
                    return false;
                }
                hasSuchAttribute = true;
            }
        }
        return hasSuchAttribute;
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
