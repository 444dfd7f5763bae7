package dev.lockstep.jms.context;

import dev.lockstep.jms.broker.Transport;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** A factory outside the server. The Spring starter reaches these methods through {@link RemoteFactories}. */
@NullMarked
public abstract class RemoteFactory extends JmsFactory {
    /** Returns a new factory with the same settings, whose calls go through a decorator. */
    protected abstract RemoteFactory decorated(UnaryOperator<Transport> decorator);

    protected abstract Transport transport();
}
