package dev.lockstep.jms.adapter;

import dev.lockstep.worker.spi.ApplicationFaults;
import dev.lockstep.worker.spi.DataSourceAdvice;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the second data sources that applications declare, if they have messages in their transactions. An application is known by its
 * class loader.
 */
@NullMarked
final class DataSourceWatch {
    private final Set<ClassLoader> inspected = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** Must run in the context of the application. */
    void inspect(ClassLoader application, Set<Class<?>> beans) {
        DataSourceAdvice.inspect(application, beans);
        inspected.add(application);
    }

    /** The application has no bean any more, and may be gone. */
    void forget(ClassLoader application) {
        inspected.remove(application);
        ApplicationFaults.withdraw(application);
    }

    /** The calling application sends or receives in its transaction. */
    void watchCaller() {
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        if (application != null && !inspected.contains(application)) {
            inspect(application, Set.of());
        }
    }
}
