package dev.lockstep.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What the switch means for Artemis: its names, its remote clients, its routes and its messages. */
@NullMarked
final class BrokerCheck {
    private static final String BRIDGE = "docs/leaving-artemis.md#move-the-waiting-messages";

    private final Survey survey;
    private final Switch change;
    private final List<Finding> findings = new ArrayList<>();

    private BrokerCheck(Survey survey, Switch change) {
        this.survey = survey;
        this.change = change;
    }

    static List<Finding> beforeSwitch(Survey survey, Switch change) {
        BrokerCheck check = new BrokerCheck(survey, change);
        check.provider();
        change.moves().forEach(check::move);
        change.factories().forEach(check::factory);
        if (change.replacedBrokers().contains(Factory.INSIDE)) {
            survey.brokers().forEach(check::routes);
        }
        survey.messaging().children("jms-bridge").forEach(check::bridge);
        check.findings.addAll(waiting(survey.waiting()));
        return check.findings;
    }

    static List<Finding> beforeGoingBack(Survey survey) {
        List<Finding> findings = new ArrayList<>();
        survey.messaging().children("jms-bridge").stream()
            .filter(bridge -> isLocal(bridge, "source") && factoryOf(bridge, "source").startsWith(Switch.PARKED))
            .forEach(bridge -> findings.add(Finding.stop("The bridge " + bridge.name() + " moves messages from Artemis to Lockstep.",
                "Run " + bridge.path() + ":remove")));
        findings.add(Finding.warning("Messages that wait in Lockstep stay there. Its console shows them.",
            "Let the queues run empty first, or add bridges afterwards: docs/leaving-artemis.md#go-back"));
        return findings;
    }

    /** @param queues by their names in Artemis' core */
    static List<Finding> waiting(Map<String, Long> queues) {
        return queues.entrySet().stream().map(queue -> waiting(queue.getKey(), queue.getValue())).toList();
    }

    private static Finding waiting(String coreName, long count) {
        String wait = (count == 1 ? "1 message waits" : count + " messages wait") + " in Artemis' ";
        String name = coreName.replaceFirst("^jms\\.queue\\.", "");
        if (name.matches("DLQ|ExpiryQueue")) {
            return Finding.warning(wait + name + ".", "They stay there. Look through them before you remove Artemis.");
        }
        return name.equals(coreName)
            ? Finding.warning(wait + "subscription or core queue " + name + ", where beans on Lockstep do not read.",
                "Let it run empty while Artemis is the default.")
            : Finding.warning(wait + "queue " + name + ", where beans on Lockstep do not read.",
                "Let it run empty before the switch, or add a bridge after it: " + BRIDGE);
    }

    private void provider() {
        if (!survey.isSwitched() && survey.model().at("subsystem", "resource-adapters").children("resource-adapter").stream()
            .anyMatch(adapter -> Stream.of(adapter.name(), adapter.text("archive")).map(Survey::adapterName)
                .anyMatch(survey.defaultAdapter()::equals))) {
            findings.add(Finding.stop("The default provider is " + survey.defaultAdapter() + ", not Artemis. Its connection factories would"
                + " go on sending there while the beans read from Lockstep.", "Give their JNDI names to " + Jndi.FACTORY
                + " yourself, and add --force."));
        }
        change.replacedBrokers().stream().filter(broker -> !broker.equals(Factory.INSIDE)).sorted().forEach(broker -> findings.add(
            Finding.warning("Lockstep takes the place of the separate broker at " + broker + ", but only for this server. The installer"
                + " cannot see its messages, its address settings or its other clients.",
                "Switch all servers that share its queues, or add bridges: " + BRIDGE)));
    }

    private void move(Switch.Move move) {
        Factory factory = move.factory();
        findings.add(Finding.note(String.join(", ", move.names()) + " will stand for " + factory.replacement() + ". Artemis' factory "
            + factory.name() + " gets the name " + move.newName() + "."));
        if (!factory.clientId().isEmpty() && change.isDefault(factory)) {
            findings.add(Finding.warning("The client id " + factory.clientId() + " of " + factory.name() + " is not taken over by beans"
                + " and the default factory.", "Set it on the connection, or in the activation property clientId."));
        }
    }

    private void factory(Factory factory) {
        if (!change.replaces(factory)) {
            findings.add(Finding.note(String.join(", ", factory.jndiNames()) + " will still lead to Artemis at "
                + String.join(", ", factory.brokers()) + ". It needs XA to commit safely with a database, and Lockstep's data source has"
                + " none."));
            return;
        }
        factory.jndiNames().stream().filter(Jndi::isExported).forEach(name -> findings.add(Finding.warning("Remote clients that look up "
            + name + " still reach Artemis, not the beans.", "If you have any, give them Lockstep's library (docs/jms.md#jndi), or add a"
            + " bridge: " + BRIDGE)));
    }

    private void routes(Model broker) {
        for (String type : List.of("divert", "bridge", "cluster-connection", "remote-acceptor", "acceptor")) {
            broker.children(type).forEach(route -> findings.add(Finding.warning("Artemis' " + type + " " + route.name() + " stays with"
                + " Artemis. It gets nothing that applications send, and brings nothing to their beans.", switch (type) {
                    case "cluster-connection" -> "Switch all servers of the cluster, on one database.";
                    case "divert" -> "Send to the other destination, or use a topic.";
                    default -> "Move its other end to Lockstep too, or add a bridge: " + BRIDGE;
                })));
        }
        broker.children("jms-queue").stream().filter(queue -> !queue.text("selector").isEmpty()).forEach(queue -> findings.add(
            Finding.warning("Lockstep ignores the selector of the queue " + queue.name() + ".", "Give it to the consumers.")));
        broker.children("address-setting").forEach(setting -> findings.addAll(AddressSettings.translate(setting)));
        broker.children("security-setting").forEach(setting -> findings.add(SecuritySettings.translate(setting)));
    }

    private void bridge(Model bridge) {
        if (isLocal(bridge, "source") && !survey.isSwitched() && survey.isLockstepFactory(factoryOf(bridge, "source"))) {
            findings.add(Finding.stop("The bridge " + bridge.name() + " takes messages out of Lockstep, before the beans get them.",
                "Run " + bridge.path() + ":remove"));
            return;
        }
        Stream.of("source", "target").filter(end -> isLocal(bridge, end)).forEach(end -> change.moves().stream()
            .filter(move -> move.names().contains(factoryOf(bridge, end))).forEach(move -> findings.add(
                bridge.text("quality-of-service").equals("ONCE_AND_ONLY_ONCE")
                    ? Finding.stop("The " + end + " of the bridge " + bridge.name() + " becomes Lockstep, which has no XA.",
                        "Set its quality-of-service to DUPLICATES_OK.")
                    : Finding.note("The " + end + " of the bridge " + bridge.name() + " becomes Lockstep."))));
    }

    /** Whether the bridge looks this end up in this server. */
    private static boolean isLocal(Model bridge, String end) {
        return !bridge.at(end + "-context").exists();
    }

    private static String factoryOf(Model bridge, String end) {
        return Jndi.full(bridge.text(end + "-connection-factory"));
    }
}
