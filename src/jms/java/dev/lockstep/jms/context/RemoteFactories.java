package dev.lockstep.jms.context;

import dev.lockstep.jms.broker.Transport;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** What the Spring starter does with a factory. It is here so that it is no part of the factory's own API. */
@NullMarked
public final class RemoteFactories {
    private RemoteFactories() {
    }

    public static RemoteFactory decorate(RemoteFactory factory, UnaryOperator<Transport> decorator) {
        return factory.decorated(decorator);
    }

    public static Transport transportOf(RemoteFactory factory) {
        return factory.transport();
    }
}
