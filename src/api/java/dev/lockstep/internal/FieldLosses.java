package dev.lockstep.internal;

import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The objects with {@link HiddenFields} that a mapper of either Jackson has written for one value. Each is read back and compared, because
 * accessors of another name may carry the fields. Other objects cost nothing.
 */
@NullMarked
public final class FieldLosses {
    private final List<Suspect> suspects = new ArrayList<>();

    private record Suspect(Object value, List<Field> hidden, boolean hasComputed) {
    }

    /** Notes a written object. If it has computed properties, these may carry the data of its hidden fields. */
    public void note(Object value, List<Field> hidden, boolean hasComputed) {
        suspects.add(new Suspect(value, hidden, hasComputed));
    }

    /**
     * Throws an {@link IllegalArgumentException} if an object would arrive without the value of a field.
     *
     * @param readBack writes an object and reads it again; empty if its class is only for writing
     */
    public void check(Function<Object, Optional<Object>> readBack) {
        for (Suspect suspect : suspects) {
            Object copy = readBack.apply(suspect.value()).orElse(null);
            for (Field field : suspect.hidden()) {
                Object sent = content(field, suspect.value());
                if (sent != null && (copy == null ? isData(sent) && !suspect.hasComputed() : differs(sent, content(field, copy)))) {
                    throw new IllegalArgumentException(HiddenFields.loss(field));
                }
            }
        }
    }

    private static boolean differs(Object sent, @Nullable Object arrived) {
        if (sent instanceof Collection<?> all && arrived instanceof Collection<?> others) {
            return all.size() != others.size();
        }
        if (sent instanceof Map<?, ?> all && arrived instanceof Map<?, ?> others) {
            return all.size() != others.size();
        }
        return arrived == null || (sent instanceof Comparable<?> && ClassUtil.isJDKClass(sent.getClass()) && !sent.equals(arrived))
            || (sent instanceof Enum<?> && !sent.equals(arrived));
    }

    /** Texts, numbers, times and the like, but not a lock or a logger. */
    private static boolean isData(Object value) {
        return value instanceof Comparable<?> || value instanceof Collection<?> || value instanceof Map<?, ?> || value instanceof Record
            || value.getClass().isArray();
    }

    /** Null if the field holds nothing: its default, or the remembered hash code of its object. */
    private static @Nullable Object content(Field field, Object owner) {
        try {
            Object value = field.get(owner);
            boolean isDefault = field.getType().isPrimitive() && ClassUtil.defaultValue(field.getType()).equals(value);
            boolean isHash = field.getName().toLowerCase(Locale.ROOT).contains("hash") && Objects.equals(value, owner.hashCode());
            return isDefault || isHash ? null : value;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
