package dev.lockstep.jms.wildfly;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import org.jboss.as.ee.component.InjectionSource;
import org.jboss.as.naming.ImmediateManagedReferenceFactory;
import org.jboss.as.naming.ManagedReferenceFactory;
import org.jboss.as.naming.deployment.ContextNames;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.msc.service.ServiceBuilder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A resource that is created by the adapter's connection factory once that is available, so this module needs no class of the adapter. */
@NullMarked
@SuppressWarnings({"deprecation", "removal"})
final class AdapterSource extends InjectionSource {
    static final String FACTORY = "java:/jms/lockstep";

    private final String factoryName;
    private final Resource resource;

    private interface Resource {
        Object create(ConnectionFactory factory);
    }

    private record Destination(String name, boolean isTopic) implements Resource {
        @Override
        public Object create(ConnectionFactory factory) {
            try (JMSContext session = factory.createContext()) {
                return isTopic ? session.createTopic(name) : session.createQueue(name);
            }
        }
    }

    private record FactoryWithClientId(String clientId) implements Resource {
        @Override
        public Object create(ConnectionFactory factory) {
            try {
                return factory.getClass().getMethod("withClientId", String.class).invoke(factory, clientId);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("lockstep-jms.rar is too old for a definition with a client id; update it", e);
            }
        }
    }

    private AdapterSource(String factoryName, Resource resource) {
        this.factoryName = factoryName;
        this.resource = resource;
    }

    static AdapterSource destination(String name, boolean isTopic) {
        return new AdapterSource(FACTORY, new Destination(name, isTopic));
    }

    static AdapterSource withClientId(String factoryName, String clientId) {
        return new AdapterSource(factoryName, new FactoryWithClientId(clientId));
    }

    @Override
    public void getResourceValue(ResolutionContext context, ServiceBuilder<?> binding, DeploymentPhaseContext phase,
            org.jboss.msc.inject.Injector<ManagedReferenceFactory> value) {
        binding.addDependency(ContextNames.bindInfoFor(factoryName).getBinderServiceName(), ManagedReferenceFactory.class,
            new org.jboss.msc.inject.Injector<>() {
                @Override
                public void inject(ManagedReferenceFactory factory) {
                    value.inject(
                        new ImmediateManagedReferenceFactory(resource.create((ConnectionFactory) factory.getReference().getInstance())));
                }

                @Override
                public void uninject() {
                    value.uninject();
                }
            });
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AdapterSource that && factoryName.equals(that.factoryName) && resource.equals(that.resource);
    }

    @Override
    public int hashCode() {
        return resource.hashCode();
    }
}
