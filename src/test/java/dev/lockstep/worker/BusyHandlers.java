package dev.lockstep.worker;

import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Method;
import java.util.List;

/** Looks at the slots of the handlers in this server. A slot is busy until the observers of its last transaction have returned. */
public final class BusyHandlers {
    private BusyHandlers() {}

    public static boolean existFor(String queue, BeanManager beans) throws ReflectiveOperationException {
        Bean<?> runtime = beans.resolve(beans.getBeans(WorkerRuntime.class));
        Method all = WorkerRuntime.class.getDeclaredMethod("all");
        all.setAccessible(true);
        // an injected proxy would not pass on the call of a private method
        List<?> workers = (List<?>) all.invoke(beans.getContext(runtime.getScope()).get(runtime));
        return workers.stream().map(Worker.class::cast).anyMatch(worker -> worker.plan().queue().equals(queue) && !worker.isIdle());
    }
}
