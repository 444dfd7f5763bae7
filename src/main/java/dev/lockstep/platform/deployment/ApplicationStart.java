package dev.lockstep.platform.deployment;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Follows one start of an application. If the server does not report it, the application counts as started. */
@NullMarked
public final class ApplicationStart {
    private static final System.Logger LOG = System.getLogger(ApplicationStart.class.getName());

    private interface Question {
        StartPhase ask() throws ReflectiveOperationException;
    }

    private final Question question;
    private final Object identity;

    private ApplicationStart(Question question, Object identity) {
        this.question = question;
        this.identity = identity;
    }

    private ApplicationStart(Question question) {
        this(question, question);
    }

    /** Follows the application that this class loader belongs to. */
    public static ApplicationStart of(ClassLoader loader) {
        try {
            Optional<WildFlyApplication> onWildFly = WildFlyApplication.of(loader);
            if (onWildFly.isPresent()) {
                return new ApplicationStart(onWildFly.get()::phase, onWildFly.get().identity());
            }
            Optional<PayaraApplication> onPayara = PayaraApplication.using(loader).stream().findFirst();
            if (onPayara.isPresent()) {
                return new ApplicationStart(onPayara.get()::phase, onPayara.get().identity());
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            warn(e);
            return new ApplicationStart(() -> StartPhase.STARTED);
        }
        // on Payara, an application may have failed before Lockstep started
        return new ApplicationStart(() -> PayaraApplication.isModuleLoader(loader) ? StartPhase.FAILED : StartPhase.STARTED);
    }

    /** Whether both follow the same deployment, as the modules of an EAR do. */
    public boolean isOfSameApplication(ApplicationStart other) {
        return identity.equals(other.identity);
    }

    /** For one round of questions. Asks once for each application, because WildFly's answer reads all its services. */
    public static Function<ApplicationStart, StartPhase> phases() {
        Map<Object, StartPhase> known = new HashMap<>();
        return start -> known.computeIfAbsent(start.identity, _ -> start.phase());
    }

    private StartPhase phase() {
        try {
            return question.ask();
        } catch (ReflectiveOperationException | RuntimeException e) {
            warn(e);
            return StartPhase.STARTED;
        }
    }

    private static void warn(Exception failure) {
        LOG.log(System.Logger.Level.WARNING, "The server does not say whether an application has started. Its handlers start now", failure);
    }
}
