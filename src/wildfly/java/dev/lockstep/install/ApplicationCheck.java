package dev.lockstep.install;

import dev.lockstep.install.Application.Bean;
import dev.lockstep.install.Application.Definition;
import dev.lockstep.jms.wildfly.DefinitionOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What the switch means for the message-driven beans, the definitions and the messages of applications. */
@NullMarked
final class ApplicationCheck {
    private static final int USUAL_SESSIONS = 4;
    /** The sessions that a bean reserves if neither it nor the adapter has a maxSession. All such beans count as one. */
    private static final int SHARING = 0;
    /** And one for each cell. */
    private static final int SPARE_CONNECTIONS = 2;

    private final Survey survey;
    private final Switch change;
    private final List<Finding> findings = new ArrayList<>();

    private ApplicationCheck(Survey survey, Switch change) {
        this.survey = survey;
        this.change = change;
    }

    static List<Finding> beforeSwitch(Survey survey, Switch change, DataSourceCheck dataSources, String allowedClasses) {
        ApplicationCheck check = new ApplicationCheck(survey, change);
        for (Application application : survey.jmsApplications()) {
            if (!application.runs()) {
                check.findings.add(Finding.warning(application.name() + " has failed to deploy, so its beans are not checked.",
                    "Mend it first, or undeploy it."));
            }
            application.beans().forEach(bean -> check.bean(bean.name() + " of " + application.name(), bean));
            application.content().definitions().forEach(definition -> check.definition(application.name(), definition));
            if (application.content().usesObjectMessages()) {
                check.classes(application, allowedClasses.isEmpty() ? check.adapterProperty("allowedClasses") : allowedClasses);
            }
            if (application.content().readsRedelivered()) {
                check.findings.add(Finding.warning(application.name() + " reads JMSRedelivered. Unlike Artemis, Lockstep also sets it on"
                    + " the messages that were in progress at a crash.", "See that it does not drop them: their work may not be done."));
            }
        }
        check.pool(dataSources);
        return check.findings;
    }

    static List<Finding> beforeGoingBack(Survey survey) {
        List<Finding> findings = new ArrayList<>();
        for (Application application : survey.applications()) {
            application.beans().stream().filter(bean -> bean.adapter().equals(Survey.ADAPTER)).forEach(bean -> findings.add(Finding.warning(
                bean.name() + " of " + application.name() + " names lockstep-jms, so it goes on reading from Lockstep.",
                "Remove that name, unless its senders stay on Lockstep too.")));
            if (application.content().names().stream().anyMatch(Set.of(Jndi.FACTORY, Jndi.LOCAL_FACTORY)::contains)) {
                findings.add(Finding.warning(application.name() + " names a connection factory of Lockstep, so it goes on sending there.",
                    "Let it use the default factory, unless its receivers stay on Lockstep too."));
            }
        }
        survey.adapter().children("admin-objects").forEach(destination -> findings.add(Finding.stop(destination.text("jndi-name")
            + " is a destination of Lockstep, which Artemis cannot use.", "Remove " + destination.path() + ", and give its JNDI name to a"
            + " jms-queue or jms-topic of Artemis. If only applications that stay on Lockstep use it, add --force.")));
        return findings;
    }

    private static boolean runsOnLockstep(String adapter) {
        return adapter.isEmpty() || adapter.equals(Survey.ADAPTER);
    }

    private void bean(String name, Bean bean) {
        if (change.replacesAdapter(bean.adapter())) {
            findings.add(Finding.stop(name + " names the resource adapter " + bean.adapter() + ". It would wait in Artemis for messages"
                + " that are sent to Lockstep.", "Remove its @ResourceAdapter, or its resource-adapter-binding in jboss-ejb3.xml."));
        } else if (!runsOnLockstep(bean.adapter())) {
            findings.add(Finding.note(name + " stays on the resource adapter " + bean.adapter() + "."));
        } else {
            properties(name, bean);
        }
    }

    private void properties(String name, Bean bean) {
        Stream.of("connectionParameters", "connectorClassName", "discoveryAddress", "jndiParams").filter(bean.properties()::containsKey)
            .findFirst().ifPresent(property -> findings.add(Finding.stop(name + " reads from another broker by its property " + property
                + ". It would not start.", "Remove the property, or let the bean name a pooled connection factory of that broker.")));
        String destination = bean.properties().getOrDefault("destinationLookup", bean.properties().getOrDefault("destination", ""));
        if (destination.matches("(.*[/.])?(DLQ|ExpiryQueue)")) {
            findings.add(Finding.warning(name + " reads " + destination + ", where Lockstep puts nothing.",
                "Watch the dead letters of each queue instead (docs/retries.md)."));
        }
        if (bean.properties().getOrDefault("subscriptionDurability", "").equalsIgnoreCase("Durable") && !survey.isSwitched()) {
            findings.add(Finding.warning(name + " has a durable subscription, which begins empty in Lockstep.",
                "Stop the publishers, and let it run empty before the switch."));
        }
    }

    private void definition(String application, Definition definition) {
        String adapter = Survey.adapterName(definition.adapter());
        String subject = application + " declares " + definition.name();
        if (definition.isFactory() && change.replacesAdapter(adapter)) {
            findings.add(Finding.stop(subject + " on " + adapter + ". It would send to Artemis while the beans read from Lockstep.",
                "Remove resourceAdapter from the definition."));
        }
        Set<String> refused = DefinitionOptions.unsupported(definition.options(), definition.isFactory());
        if (runsOnLockstep(adapter) && !refused.isEmpty()) {
            findings.add(Finding.stop(subject + " with " + refused + ", which Lockstep does not support. It would not deploy.",
                "Remove that from the definition."));
        }
    }

    private void classes(Application application, String allowed) {
        Set<String> packages = application.content().packages();
        String own = application.content().ownPackages().stream()
            .map(name -> name.replaceFirst("^([^.]+\\.[^.]+\\.[^.]+)\\..*", "$1") + ".**").distinct().sorted()
            .collect(Collectors.joining(","));
        String remedy = "Add --allowed-classes with the packages of your messages"
            + (own.isEmpty() ? ", as in --allowed-classes='com.example.**'." : ". Its own serializable classes are in '" + own + "'.");
        String uses = application.name() + " uses ObjectMessage. ";
        if (allowed.isEmpty()) {
            findings.add(Finding.stop(uses + "Lockstep reads no objects of your classes until you allow them.", remedy));
        } else if (!packages.isEmpty() && packages.stream().noneMatch(name -> mayAllow(allowed, name))) {
            findings.add(Finding.stop(uses + "None of its classes is among " + allowed + ".", remedy));
        } else {
            findings.add(Finding.note(uses + "The allowed classes are " + allowed + "."));
        }
    }

    private static boolean mayAllow(String patterns, String javaPackage) {
        return Stream.of(patterns.split("[,;]")).map(pattern -> pattern.strip().replaceFirst("\\*+$", ""))
            .anyMatch(start -> (javaPackage + ".").startsWith(start) || start.startsWith(javaPackage + "."));
    }

    private void pool(DataSourceCheck dataSources) {
        int ofAdapter = number(adapterProperty("maxSession"), SHARING);
        List<Integer> sessions = survey.applications().stream().flatMap(application -> application.beans().stream())
            .filter(bean -> bean.isContainerManaged() && runsOnLockstep(bean.adapter()))
            .map(bean -> number(bean.properties().getOrDefault("maxSession", ""), ofAdapter)).toList();
        int reserved = sessions.stream().mapToInt(Integer::intValue).sum() + SPARE_CONNECTIONS + survey.settings().cells();
        int shared = USUAL_SESSIONS * Collections.frequency(sessions, SHARING);
        int needed = reserved + Math.min(shared, USUAL_SESSIONS);
        dataSources.ofSharedPool(reserved + shared).ifPresent(findings::add);
        if (sessions.isEmpty()) {
            return;
        }
        int pool = survey.settings().poolMax();
        String text = "The " + (sessions.size() == 1 ? "one message-driven bean needs " : sessions.size() + " message-driven beans need ")
            + needed + " database connections, and the pool has " + pool + ".";
        findings.add(needed <= pool
            ? Finding.note(text + " A bean without maxSession works on " + (ofAdapter == SHARING ? USUAL_SESSIONS : ofAdapter)
                + " messages at once; Artemis' default is 15."
                + (reserved + shared > pool ? " Such beans take turns, unless the pool has " + (reserved + shared) + "." : ""))
            : Finding.stop(text + " Some would not start.", "Start the server with LOCKSTEP_POOL_MAX=" + needed
                + " or more, or lower maxSession of the beans."));
    }

    private String adapterProperty(String name) {
        return survey.adapter().at("config-properties", name).text("value");
    }

    private static int number(String text, int otherwise) {
        return text.matches("\\d{1,6}") ? Integer.parseInt(text) : otherwise;
    }
}
