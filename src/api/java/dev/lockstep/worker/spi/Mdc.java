package dev.lockstep.worker.spi;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The logging context of the current thread, as SLF4J keeps it. Without SLF4J and a provider for it, the context stays empty. Lockstep's
 * server and libraries use this class; applications use their logging library.
 */
@NullMarked
public final class Mdc {
    private static final List<String> PROVIDERS =
        List.of("META-INF/services/org.slf4j.spi.SLF4JServiceProvider", "org/slf4j/impl/StaticMDCBinder.class");

    private record Library(Method copy, Method get, Method put, Method remove) {
        void set(String key, @Nullable Object value) {
            if (value == null) {
                invoke(remove, key);
            } else {
                invoke(put, key, value);
            }
        }
    }

    private final List<Library> libraries;

    private Mdc(List<Library> libraries) {
        this.libraries = libraries;
    }

    /** Uses each SLF4J that one of these classes sees. In a server, an application may bring its own. */
    public static Mdc seenBy(Class<?>... types) {
        return new Mdc(Stream.of(types).flatMap(type -> find(type).stream()).distinct().toList());
    }

    private static Optional<Library> find(Class<?> caller) {
        try {
            Class<?> mdc = Class.forName("org.slf4j.MDC", false, caller.getClassLoader());
            // without a provider, SLF4J would print a warning
            if (System.getProperty("slf4j.provider") == null && PROVIDERS.stream().noneMatch(name -> hasResource(mdc, name))) {
                return Optional.empty();
            }
            Library library = new Library(mdc.getMethod("getCopyOfContextMap"), mdc.getMethod("get", String.class),
                mdc.getMethod("put", String.class, String.class), mdc.getMethod("remove", String.class));
            library.copy().invoke(null);
            return Optional.of(library);
        } catch (ReflectiveOperationException | LinkageError unusable) {
            return Optional.empty();
        }
    }

    private static boolean hasResource(Class<?> type, String resource) {
        return Objects.requireNonNullElseGet(type.getClassLoader(), ClassLoader::getSystemClassLoader).getResource(resource) != null;
    }

    /** The entries that name a message, by OpenTelemetry's conventions. */
    public static Map<String, String> entriesOf(Message message, String group) {
        return Map.of("messaging.message.id", String.valueOf(message.id()), "messaging.destination.name", String.valueOf(message.queue()),
            "messaging.destination.partition.id", String.valueOf(message.partition()), "messaging.consumer.group.name", group);
    }

    /** Returns the current entries. */
    public Map<String, String> copy() {
        Map<String, String> entries = new HashMap<>();
        for (Library library : libraries) {
            if (invoke(library.copy()) instanceof Map<?, ?> own) {
                own.forEach((key, value) -> entries.compute(String.valueOf(key), (_, other) -> Objects.toString(value, other)));
            }
        }
        return entries;
    }

    /** Runs code with additional entries, and then restores the previous values of their keys. */
    public <T> T call(Map<String, String> entries, Supplier<T> code) {
        Deque<Runnable> undo = new ArrayDeque<>();
        for (Library library : libraries) {
            entries.forEach((key, value) -> {
                Object earlier = invoke(library.get(), key);
                undo.push(() -> library.set(key, earlier));
                library.set(key, value);
            });
        }
        try {
            return code.get();
        } finally {
            undo.forEach(Runnable::run);
        }
    }

    /** The same for code without a result. */
    public void run(Map<String, String> entries, Runnable code) {
        call(entries, () -> {
            code.run();
            return true;
        });
    }

    private static @Nullable Object invoke(Method method, Object... arguments) {
        try {
            return method.invoke(null, arguments);
        } catch (ReflectiveOperationException loggingFailure) {
            // a broken log must not fail a job
            return null;
        }
    }
}
