package dev.lockstep.worker.spi;

import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Has the connections of entity listeners and synchronizations join the transaction of an EJB on Payara. Payara commits after it has
 * returned to the invocation of the caller, so their rows would commit at once, or with the caller's suspended transaction.
 * The caller's open connections stay in the caller's transaction.
 */
@NullMarked
final class PayaraEjbs {
    private static final Set<ClassLoader> APPLICATIONS = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    static {
        PayaraInvocation.beforeEachEjbCall(call -> {
            if (call.loaderOfComponent().filter(APPLICATIONS::contains).isPresent()) {
                PayaraInvocation.current().ifPresent(PayaraInvocation::keepConnectionsDuringCall);
                call.followContainersTransaction();
            }
        });
    }

    private PayaraEjbs() {
    }

    /** From now on, this applies to the EJBs of these class loaders. */
    static void include(Collection<ClassLoader> application) {
        APPLICATIONS.addAll(application);
    }
}
