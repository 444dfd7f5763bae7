package dev.lockstep.internal.payara;

import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Has the connections of entity listeners and synchronizations join the transaction of an EJB on Payara. Payara commits after it has
 * returned to the invocation of the caller, so their rows would commit at once, or with the caller's suspended transaction.
 * The caller's open connections stay in the caller's transaction. EJBs and web components also get {@link PayaraConnections}.
 */
@NullMarked
final class PayaraComponents {
    private static final Set<ClassLoader> APPLICATIONS = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    static {
        PayaraInvocation.beforeEachEjbCall(call -> {
            if (call.loaderOfComponent().filter(APPLICATIONS::contains).isPresent()) {
                PayaraInvocation.current().ifPresent(PayaraInvocation::keepConnectionsDuringCall);
                call.watchConnectionsOfEjb();
                call.followContainersTransaction();
            }
        });
        // the servlet may be the server's, as for REST resources
        PayaraInvocation.beforeEachWebCall(call -> {
            if (APPLICATIONS.contains(Thread.currentThread().getContextClassLoader())) {
                call.watchConnectionsOfWebComponent();
            }
        });
    }

    private PayaraComponents() {
    }

    /** From now on, this applies to the components of these class loaders. */
    static void include(Collection<ClassLoader> application) {
        APPLICATIONS.addAll(application);
    }
}
