package dev.lockstep.worker.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

/** Tests the injected bean when Lockstep is not deployed. */
class LazyLockstepTest {
    @Test
    void saysThatLockstepIsMissingWhenItIsCalled() {
        Lockstep lockstep = new LazyLockstep();
        StepFailedException failure = assertThrows(StepFailedException.class, () -> lockstep.apply(new Step()));
        assertEquals("lockstep.war is not deployed on this server", failure.getMessage());
        assertTrue(failure.isRetryable());
    }

    @Test
    void leavesNoMethodToItsDefault() throws NoSuchMethodException {
        for (Method method : Lockstep.class.getMethods()) {
            Method own = LazyLockstep.class.getMethod(method.getName(), method.getParameterTypes());
            assertEquals(LazyLockstep.class, own.getDeclaringClass(), method.getName());
        }
    }
}
