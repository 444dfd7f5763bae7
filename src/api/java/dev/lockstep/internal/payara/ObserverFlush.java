package dev.lockstep.internal.payara;

import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Lets the running Lockstep write the changes that an application's observer has made during the commit. */
@NullMarked
public final class ObserverFlush {
    private static volatile Consumer<ClassLoader> flush = application -> { };

    private ObserverFlush() {
    }

    /** @param ofApplication gets the class loader of the observer */
    public static void install(Consumer<ClassLoader> ofApplication) {
        flush = ofApplication;
    }

    public static void uninstall() {
        flush = application -> { };
    }

    static void run(ClassLoader application) {
        flush.accept(application);
    }
}
