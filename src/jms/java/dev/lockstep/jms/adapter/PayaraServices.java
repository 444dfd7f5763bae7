package dev.lockstep.jms.adapter;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Calls public methods of Payara, against which the adapter is not compiled. */
@NullMarked
final class PayaraServices {
    private PayaraServices() {
    }

    static boolean arePresent() {
        return System.getProperty("com.sun.aas.instanceRoot") != null;
    }

    static Object find(String type) throws ReflectiveOperationException {
        return Objects.requireNonNull(
            Class.forName("org.glassfish.internal.api.Globals").getMethod("get", Class.class).invoke(null, Class.forName(type)), type);
    }

    static Object get(Object owner, String getter) throws ReflectiveOperationException {
        return Objects.requireNonNull(getOrNull(owner, getter), getter);
    }

    static @Nullable Object getOrNull(Object owner, String getter) throws ReflectiveOperationException {
        return owner.getClass().getMethod(getter).invoke(owner);
    }

    /** Empty if it is not set. */
    static String text(Object owner, String getter) throws ReflectiveOperationException {
        return Objects.toString(getOrNull(owner, getter), "");
    }

    static List<Object> all(Object owner, String getter) throws ReflectiveOperationException {
        return getOrNull(owner, getter) instanceof Collection<?> some ? new ArrayList<>(some) : List.of();
    }

    /** Calls a method with one parameter. */
    static @Nullable Object call(Object owner, String method, Class<?> type, @Nullable Object value) throws ReflectiveOperationException {
        return owner.getClass().getMethod(method, type).invoke(owner, value);
    }
}
