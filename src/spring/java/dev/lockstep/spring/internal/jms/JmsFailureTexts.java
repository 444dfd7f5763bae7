package dev.lockstep.spring.internal.jms;

import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.MessageListenerContainer;

/**
 * Gives the dead letter of a {@code @JmsListener} its exception where {@code lockstep.jms.transactional} is off, and changes nothing else.
 * This bean starts before all containers.
 */
@NullMarked
public final class JmsFailureTexts implements SmartLifecycle {
    private final ObjectProvider<JmsListenerEndpointRegistry> registries;
    private volatile boolean isRunning;

    public JmsFailureTexts(ObjectProvider<JmsListenerEndpointRegistry> registries) {
        this.registries = registries;
    }

    @Override
    public void start() {
        registries.stream().filter(registry -> !(registry instanceof JmsEndpointRegistry))
            .flatMap(registry -> registry.getListenerContainers().stream()).forEach(JmsFailureTexts::watch);
        isRunning = true;
    }

    private static void watch(MessageListenerContainer created) {
        if (created instanceof AbstractMessageListenerContainer container) {
            WrappedListener.onFailures(container,
                (delivery, thrown) -> delivery.reportAs(JmsOutcomes.failedAck(delivery, JmsOutcomes.ofListener(thrown)), () -> { }));
        }
    }

    @Override
    public void stop() {
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
