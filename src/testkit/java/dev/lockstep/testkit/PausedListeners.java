package dev.lockstep.testkit;

import dev.lockstep.spring.LockstepListeners;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.util.ClassUtils;

/** Stops the running listeners of a Spring application for a while, also those of JMS. */
@NullMarked
final class PausedListeners {
    /** A listener that never returns must not hold the tests up for ever. */
    private static final long PATIENCE_SECONDS = 30;
    private static final boolean HAS_JMS =
        ClassUtils.isPresent("org.springframework.jms.config.JmsListenerEndpointRegistry", PausedListeners.class.getClassLoader());

    private static final class Jms {
        static List<SmartLifecycle> runningContainers(BeanFactory beans) {
            return Stream.<SmartLifecycle>concat(beans.getBeanProvider(MessageListenerContainer.class).stream(),
                beans.getBeanProvider(JmsListenerEndpointRegistry.class).stream().flatMap(one -> one.getListenerContainers().stream()))
                .filter(SmartLifecycle::isRunning).toList();
        }
    }

    private PausedListeners() {
    }

    /** Waits for running calls, and returns the action that starts the stopped listeners again. */
    static Runnable pause(BeanFactory beans) {
        LockstepListeners listeners = beans.getBean(LockstepListeners.class);
        List<String> ids = listeners.ids().stream().filter(listeners::isRunning).toList();
        List<SmartLifecycle> containers = HAS_JMS ? Jms.runningContainers(beans) : List.of();
        List<Consumer<Runnable>> stops = new ArrayList<>();
        containers.forEach(container -> stops.add(container::stop));
        if (!ids.isEmpty()) {
            stops.add(listeners::stop);
        }
        CountDownLatch stopped = new CountDownLatch(stops.size());
        stops.forEach(stop -> stop.accept(stopped::countDown));
        try {
            if (!stopped.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                LogFactory.getLog(PausedListeners.class).warn("A listener is still running after the end of its test");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return () -> {
            ids.forEach(listeners::start);
            containers.forEach(SmartLifecycle::start);
        };
    }

    static void during(BeanFactory beans, Runnable work) {
        Runnable resume = pause(beans);
        try {
            work.run();
        } finally {
            resume.run();
        }
    }
}
