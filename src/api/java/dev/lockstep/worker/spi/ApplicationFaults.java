package dev.lockstep.worker.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A registry of configuration problems in the applications on this server. Lockstep shows each fault as urgent until its owner withdraws
 * it. For libraries that run code of applications, as the resource adapter does; they may call it before Lockstep has started.
 */
@NullMarked
public final class ApplicationFaults {
    /** Weak, because an owner may be the class loader of an application. */
    private static final Map<Object, List<Fault>> FAULTS = new WeakHashMap<>();

    /** What a fault is about. */
    public enum Kind {
        /** A message-driven bean or a handler is deployed, and gets no messages. */
        CANNOT_START,
        /** An application has a data source whose changes are not in the same commit as its messages. */
        SECOND_DATA_SOURCE
    }

    /**
     * One fault.
     *
     * @param name of the class, the application or the data source
     * @param queue whose messages wait, if that is known
     * @param message what is wrong, and the remedy
     */
    public record Fault(Kind kind, String name, @Nullable String queue, String message) {
    }

    private ApplicationFaults() {
    }

    /** Adds a fault. Does nothing and returns false if the owner has one of this kind and name. */
    public static synchronized boolean report(Object owner, Fault fault) {
        List<Fault> own = FAULTS.computeIfAbsent(owner, _ -> new ArrayList<>());
        return own.stream().noneMatch(one -> one.kind() == fault.kind() && one.name().equals(fault.name())) && own.add(fault);
    }

    /** Removes all faults of an owner. */
    public static synchronized void withdraw(Object owner) {
        FAULTS.remove(owner);
    }

    /** Returns the owners that currently have a fault. */
    public static synchronized Set<Object> owners() {
        return Set.copyOf(FAULTS.keySet());
    }

    /** Returns all distinct faults. */
    public static synchronized List<Fault> all() {
        return FAULTS.values().stream().flatMap(List::stream).distinct().toList();
    }
}
