package dev.lockstep.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.NullMarked;

/** The changes that undo a switch. They are kept in a file beside the server's configuration. */
@NullMarked
record WayBack(Path file) {
    static WayBack beside(Path configuration) {
        return new WayBack(configuration.resolveSibling("lockstep-way-back-" + configuration.getFileName() + ".txt"));
    }

    /** Adds what undoes a further switch. */
    void keep(Survey survey, List<ModelNode> undoing) {
        ModelNode all = new ModelNode().setEmptyList();
        Stream.concat(undoing.stream(), survey.isSwitched() ? recorded(survey).stream() : Stream.empty()).forEach(all::add);
        try {
            Path whole = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), all + "\n");
            Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new Refusal("Cannot write the way back. Run the installer as the user of the server", e);
        }
    }

    void forget() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new Refusal("Cannot delete " + file, e);
        }
    }

    /** Without those that somebody has made already. */
    List<ModelNode> changes(Survey survey) {
        return recorded(survey).stream().filter(change -> resource(survey, change).exists()).toList();
    }

    List<Finding> check(Survey survey) {
        List<Finding> findings = new ArrayList<>();
        if (!Files.exists(file)) {
            findings.add(Finding.warning("There is no record of the switch in " + file + ", so WildFly's usual names and defaults are set.",
                "If the switch was made on another machine, copy that file from there."));
        }
        for (ModelNode change : recorded(survey)) {
            Model resource = resource(survey, change);
            boolean removes = change.get("operation").asString().equals("remove");
            if (resource.exists()) {
                findings.add(Finding.note(removes ? removalOf(resource)
                    : resource.path() + " gets back its " + change.get("name").asString() + ": "
                        + Model.root(change).value("value").asString("the default").replaceFirst("^expression ", "")));
            } else if (!removes) {
                findings.add(Finding.stop(resource.path() + " has been removed since the switch.",
                    "Add it again, as it is in the configuration that the switch has saved in the folder snapshot."));
            }
        }
        if (Factory.allOf(survey).stream().noneMatch(Factory::isPooled)) {
            findings.add(Finding.stop("This server has no pooled connection factory of Artemis, so there is nothing to go back to.",
                "Configure Artemis first."));
        }
        return findings.stream().distinct().toList();
    }

    private static String removalOf(Model resource) {
        return resource.text("lookup").isEmpty() ? resource.path() + " will be removed."
            : resource.name() + " will no longer stand for " + resource.text("lookup") + ".";
    }

    private static Model resource(Survey survey, ModelNode change) {
        return survey.model().at(Model.steps(change.get("address")));
    }

    private List<ModelNode> recorded(Survey survey) {
        try {
            return Files.exists(file) ? ModelNode.fromString(Files.readString(file)).asList() : usual(survey);
        } catch (IOException | IllegalArgumentException e) {
            throw new Refusal("Cannot read " + file + ". Mend it, or delete it to get WildFly's usual names and defaults", e);
        }
    }

    /** For a switch without a record. The factories get the names that stand for their counterparts. */
    private static List<ModelNode> usual(Survey survey) {
        List<ModelNode> changes = new ArrayList<>();
        List<Model> aliases = survey.bindings().stream()
            .filter(binding -> List.of(Jndi.FACTORY, Jndi.LOCAL_FACTORY).contains(binding.text("lookup"))).toList();
        aliases.forEach(alias -> changes.add(alias.operation("remove")));
        for (Factory factory : Factory.allOf(survey)) {
            if (factory.jndiNames().contains(Switch.PARKED + (factory.isPooled() ? "" : "-local"))) {
                ModelNode entries = new ModelNode();
                aliases.stream().filter(alias -> alias.text("lookup").equals(factory.counterpart()))
                    .forEach(alias -> entries.add(alias.name()));
                factory.jndiNames().stream().filter(name -> !entries.isDefined() || Jndi.isExported(name)).toList().forEach(entries::add);
                changes.add(factory.model().write("entries", entries));
                if (!factory.isPooled()) {
                    changes.add(factory.model().write("consumer-window-size", new ModelNode()));
                }
            }
        }
        String adapter = Factory.allOf(survey).stream().filter(factory -> factory.isPooled() && (factory.jndiNames().contains(Switch.PARKED)
            || factory.jndiNames().contains("java:/JmsXA"))).map(Factory::name).findFirst().orElse("activemq-ra");
        changes.add(survey.beans().write("default-resource-adapter-name", new ModelNode(adapter)));
        changes.add(survey.defaults().write("jms-connection-factory", new ModelNode("java:jboss/DefaultJMSConnectionFactory")));
        return changes;
    }
}
