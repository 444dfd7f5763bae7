package dev.lockstep.step;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/** Adds the {@link ForeignModule} to copies of the applications' own mappers, which also serve their other code. */
@NullMarked
final class MapperCopies {
    private static final Map<ObjectMapper, SoftReference<Copy>> COPIES = Collections.synchronizedMap(new WeakHashMap<>());

    /** The {@code settings} are those of the original, which its application may still be configuring. */
    private record Copy(ObjectMapper mapper, List<?> settings) {
    }

    private MapperCopies() {
    }

    static ObjectMapper withForeignModule(ObjectMapper original) {
        if (original.getRegisteredModuleIds().contains(ForeignModule.class.getName())) {
            return original;
        }
        // Jackson replaces these objects when a setting changes
        List<?> settings = Arrays.asList(original.getSerializationConfig(), original.getDeserializationConfig(),
            original.getSerializerFactory(), original.getDeserializationContext(), original.getInjectableValues(),
            original.getVisibilityChecker(), original.mixInCount());
        SoftReference<Copy> cached = COPIES.get(original);
        Copy copy = cached == null ? null : cached.get();
        if (copy == null || !copy.settings().equals(settings)) {
            copy = new Copy(copyOf(original), settings);
            COPIES.put(original, new SoftReference<>(copy));
        }
        return copy.mapper();
    }

    private static ObjectMapper copyOf(ObjectMapper original) {
        try {
            return original.copy().registerModule(new ForeignModule());
        } catch (RuntimeException e) {
            Typos.warn("The mapper " + original.getClass().getName() + " cannot be copied, so it writes the JSON trees of other libraries"
                + " as beans. Override copy(): " + e);
            return original;
        }
    }
}
