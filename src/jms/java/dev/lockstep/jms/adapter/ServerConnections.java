package dev.lockstep.jms.adapter;

import dev.lockstep.jms.context.JmsFactory;
import dev.lockstep.jms.session.JmsConnection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.resource.Referenceable;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterAssociation;
import java.io.PrintWriter;
import java.io.Serializable;
import java.util.Objects;
import java.util.Set;
import javax.naming.Reference;
import javax.security.auth.Subject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The configuration of a connection factory in the server. A connection holds nothing, so the server's pool stays empty. */
@NullMarked
public class ServerConnections implements ManagedConnectionFactory, ResourceAdapterAssociation {
    private static final long serialVersionUID = 1;

    private transient @Nullable LockstepAdapter adapter;
    private transient @Nullable PrintWriter log;
    private boolean joinsTransactions = true;
    private String clientId = "";

    /** False for sessions as outside the server: with transactions and listeners of their own. */
    public void setJoinsTransactions(Boolean value) {
        joinsTransactions = value;
    }

    public Boolean getJoinsTransactions() {
        return joinsTransactions;
    }

    public void setClientId(@Nullable String value) {
        clientId = Objects.requireNonNullElse(value, "");
    }

    public String getClientId() {
        return clientId;
    }

    /** What applications look up. */
    public static final class Factory extends JmsFactory implements Serializable, Referenceable {
        private static final long serialVersionUID = 1;

        private final ServerConnections settings;
        private @Nullable Reference reference;

        Factory(ServerConnections settings) {
            this.settings = settings;
        }

        /** A copy whose connections share a client id. The extension of WildFly calls this by name. */
        public Factory withClientId(String clientId) {
            ServerConnections copy = new ServerConnections();
            copy.adapter = settings.adapter;
            copy.joinsTransactions = settings.joinsTransactions;
            copy.clientId = clientId;
            return new Factory(copy);
        }

        @Override
        protected JmsConnection connect(@Nullable String password) throws JMSException {
            if (password != null && !password.isEmpty()) {
                throw new JMSSecurityException("Lockstep trusts the applications in its server and checks no password; leave it out");
            }
            LockstepAdapter started = Objects.requireNonNull(settings.adapter, "the connection factory works only in its own server");
            return new JmsConnection(started.provider(), settings.joinsTransactions, settings.clientId.isEmpty() ? null
                : settings.clientId);
        }

        @Override
        public @Nullable Reference getReference() {
            return reference;
        }

        @Override
        public void setReference(Reference value) {
            reference = value;
        }
    }

    @Override
    public Object createConnectionFactory(ConnectionManager unused) {
        return createConnectionFactory();
    }

    @Override
    public Object createConnectionFactory() {
        return new Factory(this);
    }

    @Override
    public ManagedConnection createManagedConnection(Subject subject, ConnectionRequestInfo request) throws ResourceException {
        throw new jakarta.resource.NotSupportedException("Lockstep has no connections to pool or to test; see its health check");
    }

    @SuppressWarnings("rawtypes")
    @Override
    public @Nullable ManagedConnection matchManagedConnections(Set pooled, Subject subject, ConnectionRequestInfo request) {
        return null;
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return log;
    }

    @Override
    public void setLogWriter(PrintWriter value) {
        log = value;
    }

    @Override
    public @Nullable ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter value) {
        adapter = (LockstepAdapter) value;
    }

    /** Servers demand that a factory declares this. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
