package dev.lockstep.host;

import dev.lockstep.install.Jndi;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.as.ee.component.Attachments;
import org.jboss.as.ee.component.BindingConfiguration;
import org.jboss.as.ee.component.EEModuleDescription;
import org.jboss.as.naming.ManagedReferenceFactory;
import org.jboss.as.naming.ServiceBasedNamingStore;
import org.jboss.as.naming.deployment.ContextNames;
import org.jboss.as.naming.service.BinderService;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessingException;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.msc.service.ServiceTarget;
import org.jspecify.annotations.NullMarked;

/**
 * Gives Lockstep's data source the JNDI names that applications have for theirs. A wrong name fails the deployment of Lockstep. It must
 * not fail the subsystem, because the server would boot without that.
 */
@NullMarked
final class DataSourceAliases implements DeploymentUnitProcessor {
    static final String SETTING = "lockstep.data-source-aliases";

    private static final System.Logger LOG = System.getLogger(DataSourceAliases.class.getName());
    private static final String VARIABLE = "LOCKSTEP_DATA_SOURCE_ALIASES";

    private final AliasNames aliases;

    DataSourceAliases(AliasNames aliases) {
        this.aliases = aliases;
    }

    @SuppressWarnings({"deprecation", "removal"}) // a BinderService takes only injectors
    void bind(ServiceTarget target) {
        for (String name : aliases.names()) {
            ContextNames.BindInfo place = ContextNames.bindInfoFor(name);
            BinderService binder = new BinderService(place.getBindName());
            target.addService(place.getBinderServiceName(), binder)
                .addDependency(place.getParentContextServiceName(), ServiceBasedNamingStore.class, binder.getNamingStoreInjector())
                .addDependency(ContextNames.bindInfoFor(Jndi.DATA_SOURCE).getBinderServiceName(), ManagedReferenceFactory.class,
                    binder.getManagedObjectInjector())
                .install();
        }
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) throws DeploymentUnitProcessingException {
        DeploymentUnit unit = phase.getDeploymentUnit();
        if (unit.getName().equals("lockstep.war") && !aliases.faults().isEmpty()) {
            String fault = VARIABLE + " is wrong: " + String.join("; ", aliases.faults());
            // the launcher repeats the line with these words
            LOG.log(System.Logger.Level.ERROR, "Lockstep does not start: " + fault);
            throw new DeploymentUnitProcessingException(fault);
        }
        Optional<String> taken = Stream.ofNullable(unit.getAttachment(Attachments.EE_MODULE_DESCRIPTION))
            .flatMap(DataSourceAliases::definedIn).filter(aliases.names()::contains).findFirst();
        if (taken.isPresent()) {
            throw new DeploymentUnitProcessingException(unit.getName() + " defines " + taken.get() + ", which is in " + VARIABLE
                + ". Remove the definition to use Lockstep's data source, or else the alias");
        }
    }

    private static Stream<String> definedIn(EEModuleDescription module) {
        return Stream.concat(Stream.of(module.getBindingConfigurations()),
                module.getClassDescriptions().stream().map(type -> type.getBindingConfigurations()))
            .flatMap(List::stream).map(BindingConfiguration::getName).filter(name -> name.startsWith("java:")).map(Jndi::full);
    }
}
