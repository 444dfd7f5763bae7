package dev.lockstep.jms.wildfly;

import jakarta.jms.ConnectionFactory;
import java.util.Hashtable;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.Name;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.spi.ObjectFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An alias of the default connection factory, hidden from applications with their own copy of the JMS API. Spring Boot probes
 * {@code java:/JmsXA}, and would replace the application's own client with a factory that it cannot use.
 */
@NullMarked
public class FactoryAlias implements ObjectFactory {
    @Override
    @SuppressWarnings("BanJNDI")
    public Object getObjectInstance(@Nullable Object alias, @Nullable Name name, @Nullable Context context,
            @Nullable Hashtable<?, ?> environment) throws NamingException {
        if (callerHasItsOwnApi()) {
            throw new NameNotFoundException(alias + " is only for applications that use the server's Jakarta Messaging (docs/jms.md)");
        }
        return InitialContext.doLookup(AdapterSource.FACTORY);
    }

    private static boolean callerHasItsOwnApi() {
        try {
            ClassLoader caller = Thread.currentThread().getContextClassLoader();
            return !Class.forName(ConnectionFactory.class.getName(), false, caller).equals(ConnectionFactory.class);
        } catch (ClassNotFoundException none) {
            return false;
        }
    }
}
