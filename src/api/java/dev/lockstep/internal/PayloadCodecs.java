package dev.lockstep.internal;

import java.lang.reflect.Type;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets a framework supply the application's JSON mapper to methods that have no context, such as {@code Message.as}. */
@NullMarked
public final class PayloadCodecs {
    /** The most recently registered comes first. A JVM has several while a test framework caches applications. */
    private static final Deque<Codec> REGISTERED = new ConcurrentLinkedDeque<>();
    private static final ScopedValue<Codec> OF_THREAD = ScopedValue.newInstance();

    /** Converts the payloads of one application. A conversion that fails throws an {@link IllegalArgumentException}. */
    public interface Codec {
        /** The class loader of the application. */
        @Nullable ClassLoader classLoader();

        /** Returns the value as JSON text. */
        String write(Object value);

        /** Reads JSON text as the given type. */
        @Nullable Object read(String json, Type type);
    }

    private PayloadCodecs() {
    }

    /** Makes this the codec of all threads of its application. */
    public static synchronized void register(Codec codec) {
        boolean isKnown = REGISTERED.contains(codec);
        REGISTERED.addFirst(codec);
        if (isKnown) {
            REGISTERED.removeLastOccurrence(codec);
        }
    }

    /** Undoes {@link #register}. */
    public static synchronized void unregister(Codec codec) {
        REGISTERED.remove(codec);
    }

    /** Runs a thread's work with this codec, even if another application has registered one later. */
    public static void runWith(Codec codec, Runnable work) {
        ScopedValue.where(OF_THREAD, codec).run(work);
    }

    /** The codec of the application that this thread works for, or null if it has none. */
    public static @Nullable Codec current() {
        if (REGISTERED.isEmpty()) {
            return null;
        }
        return OF_THREAD.isBound() ? OF_THREAD.get() : REGISTERED.stream().filter(PayloadCodecs::appliesToThread).findFirst().orElse(null);
    }

    /** In an application server, several applications may share this class. */
    private static boolean appliesToThread(Codec codec) {
        return Objects.equals(codec.classLoader(), PayloadCodecs.class.getClassLoader())
            || Stream.iterate(Thread.currentThread().getContextClassLoader(), Objects::nonNull, ClassLoader::getParent)
                .anyMatch(loader -> loader.equals(codec.classLoader()));
    }
}
