package dev.lockstep.step;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.LRUMap;
import com.fasterxml.jackson.databind.util.LookupCache;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.lockstep.internal.WriteLosses;
import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One mapper for each application that calls. A mapper caches the classes it has seen, and must not keep those of one that is gone. */
@NullMarked
final class Mappers {
    /** For trees, which are the same for all applications. */
    static final ObjectMapper TREES = standard();

    private static final Map<ClassLoader, SoftReference<ObjectMapper>> BY_APPLICATION = Collections.synchronizedMap(new WeakHashMap<>());
    private static final int CACHED_TYPES = 200;

    private Mappers() {
    }

    /** The mapper of the application that this thread works for. */
    static ObjectMapper current() {
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        SoftReference<ObjectMapper> cached = BY_APPLICATION.get(application);
        ObjectMapper mapper = cached == null ? null : cached.get();
        if (mapper == null) {
            mapper = of(seesLockstep(application) ? application : Mappers.class.getClassLoader());
            BY_APPLICATION.put(application, new SoftReference<>(mapper));
        }
        return mapper;
    }

    /** The threads of the common pool have the JVM's class loader, which does not see into a JAR with nested libraries. */
    private static boolean seesLockstep(@Nullable ClassLoader loader) {
        try {
            return Class.forName(PayloadMapper.class.getName(), false, loader) == PayloadMapper.class;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static ObjectMapper of(ClassLoader application) {
        List<ServiceLoader.Provider<PayloadMapper>> own = ServiceLoader.load(PayloadMapper.class, application).stream().toList();
        if (own.size() > 1) {
            throw new IllegalStateException("an application may have one PayloadMapper, but this one has "
                + own.stream().map(provider -> provider.type().getName()).toList());
        }
        return own.isEmpty() ? standard()
            : Objects.requireNonNull(own.getFirst().get().mapper(standard()), "the PayloadMapper returned null");
    }

    private static ObjectMapper standard() {
        LookupCache<Object, JavaType> types = new LRUMap<>(CACHED_TYPES, CACHED_TYPES);
        JsonMapper.Builder mapper = JsonMapper.builder(Json.parsers())
            .typeFactory(TypeFactory.defaultInstance().withCache(types))
            .enable(StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .addModules(WriteLosses.module(), new ReadLosses(), new CompleteReads(), new ForeignModule());
        addIfPresent(() -> JavaTime.addTo(mapper));
        addIfPresent(() -> Optionals.addTo(mapper));
        JsonMapper built = mapper.build();
        return built.setAnnotationIntrospectors(new JsonbTransients(), built.getDeserializationConfig().getAnnotationIntrospector());
    }

    /** A server without a module can still write everything but its types, which Jackson then refuses. */
    private static void addIfPresent(Runnable adding) {
        try {
            adding.run();
        } catch (NoClassDefFoundError missing) {
            System.getLogger(Mappers.class.getName()).log(System.Logger.Level.DEBUG, "a module of Jackson is missing", missing);
        }
    }

    /** In a class of its own, because a module is loaded together with the class that names it. */
    private static final class JavaTime {
        static void addTo(JsonMapper.Builder mapper) {
            mapper.addModule(new JavaTimeModule());
        }
    }

    private static final class Optionals {
        static void addTo(JsonMapper.Builder mapper) {
            mapper.addModule(new Jdk8Module());
        }
    }
}
