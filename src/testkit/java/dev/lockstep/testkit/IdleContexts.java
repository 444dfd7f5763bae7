package dev.lockstep.testkit;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.SmartLifecycle;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Spring keeps the application of a test class for later classes. Its listeners would take the messages of other tests, so they are stopped
 * while no class uses it.
 */
@NullMarked
final class IdleContexts implements TestExecutionListener {
    private static final String LISTENERS = "lockstepListeners";
    private static final Map<SmartLifecycle, Use> USES = new WeakHashMap<>();

    private static final class Use {
        /** Spring makes one of these for each test class. */
        private final Set<IdleContexts> classes = new HashSet<>();
        private List<String> paused = List.of();
    }

    @Override
    public void beforeTestClass(TestContext test) {
        enter(test);
    }

    @Override
    public void prepareTestInstance(TestContext test) {
        enter(test);
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        enter(test);
    }

    private void enter(TestContext test) {
        listenersOf(test).ifPresent(listeners -> {
            synchronized (USES) {
                Use use = USES.computeIfAbsent(listeners, first -> new Use());
                use.classes.add(this);
                PausedListeners.resume(listeners, use.paused);
                use.paused = List.of();
            }
        });
    }

    @Override
    public void afterTestClass(TestContext test) {
        listenersOf(test).ifPresent(listeners -> {
            synchronized (USES) {
                Use use = USES.computeIfAbsent(listeners, first -> new Use());
                use.classes.remove(this);
                if (use.classes.isEmpty() && listeners.isRunning()) {
                    use.paused = PausedListeners.pause(listeners);
                }
            }
        });
    }

    private static Optional<SmartLifecycle> listenersOf(TestContext test) {
        return Optional.of(test).filter(TestContext::hasApplicationContext).map(TestContext::getApplicationContext)
            .filter(context -> context.containsBean(LISTENERS)).map(context -> context.getBean(LISTENERS, SmartLifecycle.class));
    }
}
