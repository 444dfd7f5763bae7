package dev.lockstep.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A connection factory of Artemis. A pooled one is also a resource adapter.
 *
 * @param brokers where its connectors lead
 */
@NullMarked
record Factory(Model model, boolean isPooled, Set<String> brokers) {
    static final String INSIDE = "this server";

    static List<Factory> allOf(Survey survey) {
        List<Factory> all = new ArrayList<>();
        Stream.concat(survey.brokers().stream(), Stream.of(survey.messaging())).forEach(owner -> {
            owner.children("pooled-connection-factory").forEach(one -> all.add(new Factory(one, true, brokers(survey, owner, one))));
            owner.children("connection-factory").forEach(one -> all.add(new Factory(one, false, brokers(survey, owner, one))));
        });
        return all;
    }

    String name() {
        return model.name();
    }

    List<String> jndiNames() {
        return model.texts("entries").stream().map(Jndi::full).toList();
    }

    /** The factory of Lockstep that behaves like this one. */
    String counterpart() {
        return isPooled && !model.text("transaction").equalsIgnoreCase("none") ? Jndi.FACTORY : Jndi.LOCAL_FACTORY;
    }

    /** Empty if it has none. */
    String clientId() {
        return model.text("client-id");
    }

    /** The factory that gets the names of this one. For a client id, the switch adds one. */
    String replacement() {
        return clientId().isEmpty() ? counterpart() : Jndi.ADDED_FACTORIES + name();
    }

    private static Set<String> brokers(Survey survey, Model owner, Model factory) {
        Set<String> brokers = new TreeSet<>();
        factory.texts("connectors").forEach(connector -> brokers.add(broker(survey, owner, connector)));
        if (brokers.isEmpty()) {
            brokers.add("the discovery group " + factory.text("discovery-group"));
        }
        return brokers;
    }

    private static String broker(Survey survey, Model owner, String connectorName) {
        Model connector = Stream.of("remote-connector", "http-connector", "connector").map(type -> owner.at(type, connectorName))
            .filter(Model::exists).findFirst().orElse(owner.at("in-vm-connector", connectorName));
        Model parameters = connector.at("params");
        return survey.model().children("socket-binding-group").stream()
            .map(group -> group.at("remote-destination-outbound-socket-binding", connector.text("socket-binding"))).filter(Model::exists)
            .map(socket -> socket.text("host") + ":" + socket.text("port")).findFirst()
            .orElse(parameters.at("host").exists() ? parameters.text("host") + ":" + parameters.value("port").asString("61616") : INSIDE);
    }
}
