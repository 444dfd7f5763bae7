package dev.lockstep.testkit;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Spring keeps the application of a test class for later classes. Its listeners would take the messages of other tests, so they are stopped
 * while no class uses it.
 */
@NullMarked
final class IdleContexts implements TestExecutionListener {
    private static final String LISTENERS = "lockstepListeners";
    private static final String USE = "lockstepTestUse";

    private static final class Use {
        /** Spring makes one of these for each test class. */
        private final Set<IdleContexts> classes = new HashSet<>();
        private Optional<Runnable> resume = Optional.empty();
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
        useOf(test).ifPresent(use -> {
            synchronized (use) {
                use.classes.add(this);
                use.resume.ifPresent(Runnable::run);
                use.resume = Optional.empty();
            }
        });
    }

    @Override
    public void afterTestClass(TestContext test) {
        useOf(test).ifPresent(use -> {
            synchronized (use) {
                use.classes.remove(this);
                if (use.classes.isEmpty() && use.resume.isEmpty()) {
                    use.resume = Optional.of(PausedListeners.pause(test.getApplicationContext()));
                }
            }
        });
    }

    /** It is kept in the application, and so ends with it. */
    private static synchronized Optional<Use> useOf(TestContext test) {
        if (!test.hasApplicationContext() || !(test.getApplicationContext() instanceof ConfigurableApplicationContext context)
                || !context.containsBean(LISTENERS)) {
            return Optional.empty();
        }
        if (!context.containsLocalBean(USE)) {
            context.getBeanFactory().registerSingleton(USE, new Use());
        }
        return Optional.of(context.getBean(USE, Use.class));
    }
}
