package dev.lockstep.install;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.NullMarked;

/**
 * The changes that make Lockstep the default provider, each with the change that undoes it. Lockstep takes the place of the broker that is
 * the default now. What is sent through any factory of that broker must reach the beans, so they all give their JNDI names to Lockstep.
 */
@NullMarked
final class Switch {
    /** Artemis' factories get this name, or one that begins with it. */
    static final String PARKED = "java:/jms/artemis";
    static final String FORMER_DATA_SOURCE = "-before-lockstep";
    /** Applications count on these, also on a server that never had Artemis. */
    private static final Map<String, String> USUAL_NAMES = new TreeMap<>(Map.of("java:/JmsXA", Jndi.FACTORY,
        "java:jboss/DefaultJMSConnectionFactory", Jndi.FACTORY, "java:/ConnectionFactory", Jndi.LOCAL_FACTORY));

    private final Survey survey;
    private final List<Factory> factories;
    private final Set<String> replacedBrokers;
    private final Set<String> taken = new HashSet<>();
    private final List<Move> moves = new ArrayList<>();
    private final List<ModelNode> changes = new ArrayList<>();
    private final List<ModelNode> undoing = new ArrayList<>();

    /** A factory gives up these names, and gets another. */
    record Move(Factory factory, List<String> names, String newName) {
    }

    /** @param dataSources the JNDI names that become second names of Lockstep's data source */
    Switch(Survey survey, List<String> dataSources) {
        this.survey = survey;
        factories = Factory.allOf(survey);
        replacedBrokers = factories.stream().filter(this::isDefault).flatMap(factory -> factory.brokers().stream())
            .collect(Collectors.toSet());
        factories.forEach(factory -> taken.addAll(factory.jndiNames()));
        survey.bindings().forEach(binding -> taken.add(Jndi.full(binding.name())));
        survey.model().at("subsystem", "resource-adapters").children("resource-adapter").stream()
            .flatMap(adapter -> adapter.children("connection-definitions").stream())
            .forEach(factory -> taken.add(Jndi.full(factory.text("jndi-name"))));

        if (!survey.isSwitched()) {
            write(survey.beans(), "default-resource-adapter-name", new ModelNode(Survey.ADAPTER));
        }
        if (!survey.defaults().text("jms-connection-factory").equals(Jndi.FACTORY)) {
            write(survey.defaults(), "jms-connection-factory", new ModelNode(Jndi.FACTORY));
        }
        factories.stream().filter(this::replaces).forEach(this::takeNames);
        USUAL_NAMES.forEach((name, target) -> {
            if (taken.add(name)) {
                bind(name, target);
            }
        });
        dataSources.stream().flatMap(name -> survey.dataSource(name).stream()).distinct().forEach(this::takeName);
    }

    List<Factory> factories() {
        return factories;
    }

    Set<String> replacedBrokers() {
        return replacedBrokers;
    }

    boolean replaces(Factory factory) {
        return !Collections.disjoint(factory.brokers(), replacedBrokers);
    }

    /** Whether this resource adapter leads to the broker that nothing is sent to after the switch. */
    boolean replacesAdapter(String name) {
        return factories.stream().anyMatch(factory -> factory.isPooled() && factory.name().equals(name) && replaces(factory));
    }

    List<Move> moves() {
        return moves;
    }

    List<ModelNode> changes() {
        return changes;
    }

    /** In the order in which they must run. */
    List<ModelNode> undoing() {
        return undoing;
    }

    /** Also if it was so before an earlier switch, which has left it its names or given it a new one. */
    boolean isDefault(Factory factory) {
        String defaultFactory = survey.target(survey.defaults().text("jms-connection-factory"));
        return factory.isPooled() && factory.name().equals(survey.defaultAdapter()) || factory.jndiNames().stream()
            .anyMatch(name -> name.equals(defaultFactory) || survey.isLockstepFactory(name) || survey.isSwitched() && name.equals(PARKED));
    }

    private void takeNames(Factory factory) {
        List<String> all = factory.jndiNames();
        if (survey.isSwitched() && all.stream().anyMatch(name -> name.startsWith(PARKED))) {
            return;
        }
        List<String> names = all.stream().filter(name -> !Jndi.isExported(name)).toList();
        if (names.isEmpty()) {
            return;
        }
        String usual = factory.isPooled() ? PARKED : PARKED + "-local";
        String newName = Stream.concat(Stream.of(usual), Stream.iterate(2, i -> i + 1).map(i -> usual + "-" + i))
            .filter(name -> !taken.contains(name)).findFirst().orElseThrow();
        taken.add(newName);
        ModelNode entries = new ModelNode().add(newName);
        all.stream().filter(Jndi::isExported).forEach(entries::add);
        write(factory.model(), "entries", entries);
        if (newName.equals(PARKED + "-local") && all.stream().noneMatch(Jndi::isExported)) {
            // a message that a bridge cannot move would take those that were fetched with it to Artemis' dead letters
            write(factory.model(), "consumer-window-size", new ModelNode(0));
        }
        if (!factory.clientId().isEmpty()) {
            addReplacement(factory);
        }
        names.stream().filter(name -> !survey.isLockstepFactory(name)).forEach(name -> bind(name, factory.replacement()));
        moves.add(new Move(factory, names, newName));
    }

    private void addReplacement(Factory factory) {
        Model replacement = survey.adapter().at("connection-definitions", "lockstep-for-" + factory.name());
        ModelNode add = replacement.operation("add");
        add.get("class-name").set("dev.lockstep.jms.adapter.ServerConnections");
        add.get("jndi-name").set(factory.replacement());
        changes.add(add);
        addProperty(replacement, "clientId", survey.written().at(factory.model().address()).value("client-id"));
        addProperty(replacement, "joinsTransactions", new ModelNode(Boolean.toString(factory.counterpart().equals(Jndi.FACTORY))));
        undoing.add(0, replacement.operation("remove"));
    }

    private void addProperty(Model factory, String name, ModelNode value) {
        ModelNode add = factory.at("config-properties", name).operation("add");
        add.get("value").set(value);
        changes.add(add);
    }

    /** The data source stays, because other subsystems may refer to it. */
    private void takeName(Model dataSource) {
        String name = Jndi.full(dataSource.text("jndi-name"));
        if (!name.equals(Jndi.DATA_SOURCE)) {
            write(dataSource, "jndi-name", new ModelNode(name + FORMER_DATA_SOURCE));
            bind(name, Jndi.DATA_SOURCE);
        }
    }

    private void write(Model resource, String attribute, ModelNode value) {
        changes.add(resource.write(attribute, value));
        undoing.add(0, resource.write(attribute, survey.written().at(resource.address()).value(attribute)));
    }

    private void bind(String name, String target) {
        Model binding = survey.model().at("subsystem", "naming", "binding", name);
        ModelNode add = binding.operation("add");
        add.get("binding-type").set("lookup");
        add.get("lookup").set(target);
        changes.add(add);
        undoing.add(0, binding.operation("remove"));
    }
}
