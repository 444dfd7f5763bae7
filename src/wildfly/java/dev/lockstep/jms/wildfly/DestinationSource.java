package dev.lockstep.jms.wildfly;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import org.jboss.as.ee.component.InjectionSource;
import org.jboss.as.naming.ImmediateManagedReferenceFactory;
import org.jboss.as.naming.ManagedReferenceFactory;
import org.jboss.as.naming.deployment.ContextNames;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.msc.service.ServiceBuilder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A destination that the adapter's connection factory makes once that is there. So this module needs no class of the adapter. */
@NullMarked
@SuppressWarnings({"deprecation", "removal"})
final class DestinationSource extends InjectionSource {
    static final String FACTORY = "java:/jms/lockstep";

    private final String name;
    private final boolean isTopic;

    DestinationSource(String name, boolean isTopic) {
        this.name = name;
        this.isTopic = isTopic;
    }

    @Override
    public void getResourceValue(ResolutionContext context, ServiceBuilder<?> binding, DeploymentPhaseContext phase,
            org.jboss.msc.inject.Injector<ManagedReferenceFactory> value) {
        binding.addDependency(ContextNames.bindInfoFor(FACTORY).getBinderServiceName(), ManagedReferenceFactory.class,
            new org.jboss.msc.inject.Injector<>() {
                @Override
                public void inject(ManagedReferenceFactory factory) {
                    try (JMSContext session = ((ConnectionFactory) factory.getReference().getInstance()).createContext()) {
                        Destination destination = isTopic ? session.createTopic(name) : session.createQueue(name);
                        value.inject(new ImmediateManagedReferenceFactory(destination));
                    }
                }

                @Override
                public void uninject() {
                    value.uninject();
                }
            });
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DestinationSource that && name.equals(that.name) && isTopic == that.isTopic;
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
