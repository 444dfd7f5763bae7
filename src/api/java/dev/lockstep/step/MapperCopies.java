package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
        List<?> settings = settingsOf(original);
        SoftReference<Copy> cached = COPIES.get(original);
        Copy copy = cached == null ? null : cached.get();
        if (copy == null || !copy.settings().equals(settings)) {
            copy = new Copy(copyOf(original), settings);
            COPIES.put(original, new SoftReference<>(copy));
        }
        return copy.mapper();
    }

    /** When one of these is replaced, the copy is out of date. */
    private static List<?> settingsOf(ObjectMapper mapper) {
        JsonFactory streams = mapper.getFactory();
        SerializerProvider writers = mapper.getSerializerProvider();
        return Arrays.asList(mapper.getSerializationConfig(), mapper.getDeserializationConfig(), mapper.getSerializerFactory(),
            mapper.getDeserializationContext(), mapper.getInjectableValues(), mapper.getVisibilityChecker(), mapper.mixInCount(),
            writers, writers.getDefaultNullKeySerializer(), writers.getDefaultNullValueSerializer(),
            streams.getGeneratorFeatures(), streams.getParserFeatures(), streams.getCharacterEscapes(), streams.streamReadConstraints(),
            streams.getInputDecorator(), streams.getOutputDecorator());
    }

    /** Shares the original's configuration, because Jackson changes subtypes, inclusions and formats there in place. */
    private static ObjectMapper copyOf(ObjectMapper original) {
        try {
            ObjectMapper copy = original.copy();
            if (!isCompleteCopy(copy, original)) {
                return warnAndUseOriginal(original, "it returns no mapper with the same modules");
            }
            return copy.registerModule(new ForeignModule())
                .setConfig(original.getSerializationConfig()).setConfig(original.getDeserializationConfig());
        } catch (RuntimeException e) {
            return warnAndUseOriginal(original, e.toString());
        }
    }

    /** Jackson's own copy shares the factories. Comparing them also covers modules whose ids the mapper does not record. */
    private static boolean isCompleteCopy(ObjectMapper copy, ObjectMapper original) {
        Set<Object> modules = original.getRegisteredModuleIds();
        boolean sharesFactories = copy.getSerializerFactory().equals(original.getSerializerFactory())
            && copy.getDeserializationContext().getFactory().equals(original.getDeserializationContext().getFactory());
        List<String> modulesOfCopy = new ArrayList<>(normalizedIds(copy.getRegisteredModuleIds()));
        return normalizedIds(modules).stream().allMatch(modulesOfCopy::remove) && (sharesFactories || !modules.isEmpty());
    }

    /** Each {@code SimpleModule} without a name has another number in its id, so only their count can be compared. */
    private static List<String> normalizedIds(Set<Object> modules) {
        return modules.stream().map(id -> id.toString().replaceFirst("^SimpleModule-\\d+$", "SimpleModule")).toList();
    }

    private static ObjectMapper warnAndUseOriginal(ObjectMapper original, String reason) {
        Typos.warn("The mapper " + original.getClass().getName() + " cannot be copied, so it writes the JSON trees of other libraries"
            + " as beans. Override copy(): " + reason);
        return original;
    }
}
