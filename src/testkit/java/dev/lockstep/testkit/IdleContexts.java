package dev.lockstep.testkit;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.commons.logging.LogFactory;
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
    private static final long PATIENCE_SECONDS = 30;
    private static final Map<SmartLifecycle, Use> USES = new WeakHashMap<>();

    private static final class Use {
        /** Spring makes one of these for each test class. */
        private final Set<IdleContexts> classes = new HashSet<>();
        private boolean isPaused;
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
                if (use.isPaused) {
                    use.isPaused = false;
                    listeners.start();
                }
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
                    use.isPaused = true;
                    stop(listeners);
                }
            }
        });
    }

    /** A listener that never returns must not hold the tests up for ever. */
    private static void stop(SmartLifecycle listeners) {
        CountDownLatch stopped = new CountDownLatch(1);
        listeners.stop(stopped::countDown);
        try {
            if (!stopped.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                LogFactory.getLog(IdleContexts.class).warn("A listener is still running after the end of its test class");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<SmartLifecycle> listenersOf(TestContext test) {
        return Optional.of(test).filter(TestContext::hasApplicationContext).map(TestContext::getApplicationContext)
            .filter(context -> context.containsBean(LISTENERS)).map(context -> context.getBean(LISTENERS, SmartLifecycle.class));
    }
}
