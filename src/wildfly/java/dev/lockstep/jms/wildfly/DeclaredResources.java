package dev.lockstep.jms.wildfly;

import static dev.lockstep.jms.wildfly.MessagingInternals.field;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jboss.as.ee.component.Attachments;
import org.jboss.as.ee.component.BindingConfiguration;
import org.jboss.as.ee.component.EEModuleDescription;
import org.jboss.as.ee.component.InjectionSource;
import org.jboss.as.ee.component.LookupInjectionSource;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.dmr.ModelNode;
import org.jboss.msc.service.ServiceRegistry;
import org.jspecify.annotations.NullMarked;

/** Binds the destinations and factories that a deployment declares to Lockstep's, if they name its adapter or if that is the default. */
@NullMarked
final class DeclaredResources implements DeploymentUnitProcessor {
    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit unit = phase.getDeploymentUnit();
        EEModuleDescription module = unit.getAttachment(Attachments.EE_MODULE_DESCRIPTION);
        if (module == null) {
            return;
        }
        boolean isDefault = isLockstepTheDefault(module);
        if (Set.of("lockstep.war", "lockstep-jms.rar").contains(unit.getName())) {
            // each deployment waits for the default connection factory, which waits for these two
            module.getDefaultResourceJndiNames().setJmsConnectionFactory(null);
            return;
        }
        UnaryOperator<BindingConfiguration> ours = binding -> replaced(binding, module, phase.getServiceRegistry());
        module.getBindingConfigurations().replaceAll(ours);
        module.getClassDescriptions().forEach(type -> type.getBindingConfigurations().replaceAll(ours));
        module.getComponentDescriptions().forEach(component -> component.getBindingConfigurations().replaceAll(ours));
        if (isDefault && unit.removeAttachment(MessagingInternals.parsedFiles()) instanceof List<?> files) {
            for (Object file : files) {
                bind(module, field(file, "queues"), false);
                bind(module, field(file, "topics"), true);
            }
        }
    }

    static boolean isLockstepTheDefault(EEModuleDescription module) {
        return AdapterSource.FACTORY.equals(module.getDefaultResourceJndiNames().getJmsConnectionFactory());
    }

    private static BindingConfiguration replaced(BindingConfiguration binding, EEModuleDescription module, ServiceRegistry server) {
        Object definition = binding.getSource();
        boolean isFactory = MessagingInternals.definesFactory(definition);
        if (!isFactory && !MessagingInternals.definesDestination(definition)) {
            return binding;
        }
        String adapter = (String) field(definition, "resourceAdapter");
        boolean meansDefault = adapter.isEmpty() || StockAdapter.isNamedButMissing(adapter, server);
        if (meansDefault ? !isLockstepTheDefault(module) : !adapter.matches("lockstep-jms(\\.rar)?")) {
            return binding;
        }
        String jndiName = binding.getName();
        return new BindingConfiguration(jndiName, isFactory ? factory(jndiName, definition) : destination(jndiName, definition, module));
    }

    /** The sizes of its pool do not matter, because a connection holds nothing. */
    private static InjectionSource factory(String jndiName, Object definition) {
        Set<String> options = DefinitionOptions.unsupported(((Map<?, ?>) field(definition, "properties")).entrySet().stream()
            .map(one -> DefinitionOptions.of(String.valueOf(one.getKey()), String.valueOf(one.getValue()))).toList(), true);
        if (!field(definition, "password").equals("")) {
            options.add("password");
        }
        if (field(definition, "interfaceName").toString().contains(".XA")) {
            options.add("XA");
        }
        if (!options.isEmpty()) {
            throw new IllegalArgumentException("the connection factory " + jndiName + " has " + options
                + ", which Lockstep does not support in a definition. Remove that, or name the resource adapter of another broker");
        }
        String factory = AdapterSource.FACTORY + ((Boolean) field(definition, "transactional") ? "" : "-local");
        String clientId = (String) field(definition, "clientId");
        return clientId.isEmpty() ? new LookupInjectionSource(factory) : AdapterSource.withClientId(factory, clientId);
    }

    private static InjectionSource destination(String jndiName, Object definition, EEModuleDescription module) {
        requireNoOptions(jndiName, ((Map<?, ?>) field(definition, "properties")).keySet());
        String name = (String) field(definition, "destinationName");
        String type = (String) field(definition, "interfaceName");
        if (!type.matches("(jakarta|javax)\\.jms\\.(Queue|Topic)")) {
            throw new IllegalArgumentException("the destination " + jndiName + " is a " + type + ", and no queue or topic");
        }
        return AdapterSource.destination(name.isEmpty() ? nameOf(jndiName, module) : name, type.endsWith("Topic"));
    }

    /** Two applications may each have a {@code java:app/jobs}, and must not get each other's messages. */
    private static String nameOf(String jndiName, EEModuleDescription module) {
        String path = jndiName.substring(jndiName.indexOf('/') + 1);
        if (jndiName.startsWith("java:app/")) {
            return String.join("/", "app", module.getApplicationName(), path);
        }
        if (jndiName.startsWith("java:module/") || jndiName.startsWith("java:comp/")) {
            return String.join("/", "module", module.getApplicationName(), module.getModuleName(), path);
        }
        return jndiName.replaceFirst("^java:/?", "");
    }

    private static void bind(EEModuleDescription module, Object destinations, boolean areTopics) {
        for (Object destination : (List<?>) destinations) {
            String name = (String) field(destination, "name");
            ModelNode settings = (ModelNode) field(destination, "destination");
            requireNoOptions(name, settings.hasDefined("selector") ? Set.of("selector") : Set.of());
            for (ModelNode entry : settings.resolve().get("entries").asListOrEmpty()) {
                module.getBindingConfigurations().add(new BindingConfiguration(entry.asString().replaceFirst("^(?!java:)/?", "java:/"),
                    AdapterSource.destination(name, areTopics)));
            }
        }
    }

    private static void requireNoOptions(String destination, Set<?> options) {
        Set<String> refused = DefinitionOptions.unsupported(options, false);
        if (!refused.isEmpty()) {
            throw new IllegalArgumentException("the destination " + destination + " has " + refused + ", which Lockstep does not support");
        }
    }
}
