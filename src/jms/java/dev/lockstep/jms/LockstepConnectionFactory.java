package dev.lockstep.jms;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.context.JmsFactory;
import dev.lockstep.jms.message.AllowedClasses;
import dev.lockstep.jms.session.JmsConnection;
import jakarta.jms.JMSException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Jakarta Messaging outside the server, over HTTP. Threads may share a factory. Its connections are cheap and need no pool. The password of
 * a connection is sent as its token, in place of the client's.
 *
 * <pre>{@code
 * ConnectionFactory factory = new LockstepConnectionFactory(new LockstepClient(URI.create("http://localhost:6632")));
 * }</pre>
 */
@NullMarked
public final class LockstepConnectionFactory extends JmsFactory {
    private final LockstepClient client;
    private final Provider provider;
    private final @Nullable String clientId;

    /** A factory with the servers, the token and the patience of a client. */
    public LockstepConnectionFactory(LockstepClient client) {
        this(client, new AllowedClasses(""), null);
    }

    private LockstepConnectionFactory(LockstepClient client, AllowedClasses allowed, @Nullable String clientId) {
        this.client = client;
        this.provider = new Provider(client::queues, allowed);
        this.clientId = clientId;
    }

    /**
     * A new factory whose {@code ObjectMessage}s may hold these classes, beside the JDK's values and collections.
     *
     * @param patterns such as {@code com.example.Order,com.example.events.**}
     */
    public LockstepConnectionFactory allowedClasses(String patterns) {
        return new LockstepConnectionFactory(client, new AllowedClasses(patterns), clientId);
    }

    /** A new factory whose connections share this client id. */
    public LockstepConnectionFactory clientId(String id) {
        return new LockstepConnectionFactory(client, provider.allowed(), id);
    }

    @Override
    protected JmsConnection connect(@Nullable String password) throws JMSException {
        if (password == null) {
            return new JmsConnection(provider, false, clientId);
        }
        Provider own = provider.over(client.token(() -> password)::queues);
        own.checkToken();
        return new JmsConnection(own, false, clientId);
    }
}
