package dev.lockstep.internal;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** The {@link HiddenFields} of the classes that a mapper of either Jackson reads. It would skip a property that is meant for one. */
@NullMarked
public final class UnreadFields {
    private final Map<Class<?>, Hidden> byClass = new ConcurrentHashMap<>();

    private record Hidden(List<Field> fields, boolean areRenamed) {
        Optional<Field> named(String property) {
            return fields.stream().filter(field -> spelling(field.getName()).equals(spelling(property))).findFirst();
        }

        private String spelling(String name) {
            return areRenamed ? name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT) : name;
        }
    }

    /**
     * Notes the hidden fields of a class, and returns whether it has any.
     *
     * @param areRenamed whether a naming strategy applies to the class
     */
    public boolean add(Class<?> type, List<Field> hidden, boolean areRenamed) {
        if (!hidden.isEmpty()) {
            byClass.put(type, new Hidden(hidden, areRenamed));
        }
        return !hidden.isEmpty();
    }

    /** Describes the loss if an unknown property of an object, or of its class, is meant for a hidden field. */
    public Optional<String> loss(Object bean, String property) {
        return Optional.ofNullable(byClass.get(bean instanceof Class<?> type ? type : bean.getClass()))
            .flatMap(hidden -> hidden.named(property)).map(HiddenFields::loss);
    }
}
