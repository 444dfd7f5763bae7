package dev.lockstep.jms;

import java.util.Hashtable;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.spi.InitialContextFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * JNDI for a client outside the server, with the properties that clients of Artemis have. The names are those of the properties: the server
 * is not asked.
 *
 * <pre>
 * java.naming.factory.initial=dev.lockstep.jms.LockstepInitialContextFactory
 * java.naming.provider.url=http://localhost:6632
 * queue.jms/queue/orders=orders
 * </pre>
 */
@NullMarked
public final class LockstepInitialContextFactory implements InitialContextFactory {
    @Override
    @SuppressWarnings("JdkObsolete") // JNDI demands a Hashtable
    public Context getInitialContext(@Nullable Hashtable<?, ?> environment) throws NamingException {
        return new ConfiguredNames(environment == null ? new Hashtable<>() : environment);
    }
}
