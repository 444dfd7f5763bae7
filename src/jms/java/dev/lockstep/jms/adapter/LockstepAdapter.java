package dev.lockstep.jms.adapter;

import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.message.AllowedClasses;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The resource adapter: runs each message-driven bean as a handler of Lockstep. */
@NullMarked
public class LockstepAdapter implements ResourceAdapter {
    private final Map<Activation, BeanActivation> active = new ConcurrentHashMap<>();
    private final PayaraDefinitions definitions = new PayaraDefinitions();
    private String allowedClasses = "";
    private OptionalInt maxSession = OptionalInt.empty();
    private volatile @Nullable Provider provider;

    private record Activation(MessageEndpointFactory beans, ActivationSpec options) {
    }

    /** What the bodies of {@code ObjectMessage}s may hold, such as {@code com.example.**}. */
    public void setAllowedClasses(@Nullable String patterns) {
        allowedClasses = Objects.requireNonNullElse(patterns, "");
    }

    public String getAllowedClasses() {
        return allowedClasses;
    }

    /** The concurrency of beans that name none. Once it is set, they no longer share the connection pool. */
    public void setMaxSession(Integer value) {
        maxSession = OptionalInt.of(value);
    }

    public Integer getMaxSession() {
        return maxSession.orElse(BeanOptions.DEFAULT_SESSIONS);
    }

    Provider provider() {
        return Objects.requireNonNull(provider, "the resource adapter is not started");
    }

    @Override
    public void start(BootstrapContext server) {
        provider = new Provider(new ServerTransport(server.getTransactionSynchronizationRegistry()), new AllowedClasses(allowedClasses));
        if (PayaraServices.arePresent()) {
            definitions.start();
        }
    }

    @Override
    public void stop() {
        if (PayaraServices.arePresent()) {
            PayaraStop.warnOfBeans();
        }
        definitions.stop();
        active.keySet().forEach(one -> endpointDeactivation(one.beans(), one.options()));
    }

    @Override
    public void endpointActivation(MessageEndpointFactory beans, ActivationSpec spec) throws ResourceException {
        BeanOptions options = (BeanOptions) spec;
        // WildFly activates the bean of a failed deployment again when it resumes or reloads
        if (!options.refused) {
            PayaraBean.current().ifPresent(options::applyDefaultsOf);
            BeanActivation bean = new BeanActivation(provider(), beans, options, maxSession);
            bean.begin();
            active.put(new Activation(beans, spec), bean);
        }
    }

    @Override
    public void endpointDeactivation(MessageEndpointFactory beans, ActivationSpec spec) {
        BeanActivation bean = active.remove(new Activation(beans, spec));
        if (bean != null) {
            bean.end();
            if (active.values().stream().noneMatch(other -> other.application().equals(bean.application()))) {
                ((ServerTransport) provider().transport()).dataSources().forget(bean.application());
            }
        }
    }

    @Override
    public XAResource[] getXAResources(ActivationSpec[] specs) {
        return new XAResource[0];
    }

    /** Servers demand that an adapter declares this. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
