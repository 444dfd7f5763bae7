package dev.lockstep.spring.internal.jms;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.jms.config.JmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpoint;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.MessageListenerContainer;

/** Hands the container of each {@code @JmsListener} to {@link JmsContainers}, whichever factory makes it, and however late. */
@NullMarked
public final class JmsEndpointRegistry extends JmsListenerEndpointRegistry {
    private final JmsContainers containers;

    JmsEndpointRegistry(JmsContainers containers) {
        this.containers = containers;
    }

    @Override
    protected MessageListenerContainer createListenerContainer(JmsListenerEndpoint endpoint, JmsListenerContainerFactory<?> factory) {
        Optional<JmsMethod> method = JmsMethod.of(endpoint);
        String name = method.map(JmsMethod::name).orElseGet(endpoint::getId);
        MessageListenerContainer created = factory.createListenerContainer(endpoint);
        Optional<JmsContainers.Adopted> adopted = containers.adopt(name, created, containers.lookup().nameOf(factory));
        super.createListenerContainer(endpoint, _ -> created);
        adopted.ifPresent(one -> one.join(method));
        return created;
    }

    /** When a context is started again, Spring would also start the containers that have no server. */
    @Override
    public void start() {
        if (containers.isRecording()) {
            getListenerContainers().stream().filter(MessageListenerContainer::isAutoStartup).forEach(MessageListenerContainer::start);
        } else {
            super.start();
        }
    }
}
