package dev.lockstep.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.install.Application.Bean;
import dev.lockstep.install.Application.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jboss.dmr.ModelNode;

/** The parts of its configuration that a WildFly 39 with standalone-full.xml has answered with. A test changes them. */
final class RecordedServer {
    static final String BROKER = "subsystem/messaging-activemq/server/default/";
    static final String ACTIVEMQ_RA = BROKER + "pooled-connection-factory/activemq-ra";

    final List<Application> applications = new ArrayList<>();
    final Map<String, Long> waiting = new TreeMap<>();
    final ModelNode configuration;
    int poolMax = 32;
    int cells = 1;
    Set<String> accepted = Set.of();

    RecordedServer() {
        try (InputStream recorded = RecordedServer.class.getResourceAsStream("/install/standalone-full.json")) {
            configuration = ModelNode.fromJSONStream(recorded);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets attributes, given as JSON with single quotes. */
    RecordedServer with(String path, String attributes) {
        ModelNode.fromJSONString(attributes.replace('\'', '"')).asPropertyList()
            .forEach(attribute -> configuration.get(path.split("/")).get(attribute.getName()).set(attribute.getValue()));
        return this;
    }

    RecordedServer withAlias(String name, String target) {
        configuration.get("subsystem", "naming", "binding", name, "lookup").set(target);
        return this;
    }

    RecordedServer withBeans(Bean... beans) {
        applications.add(new Application("shop.war", true, List.of(beans), Content.NONE));
        return this;
    }

    RecordedServer withContent(Content content) {
        applications.add(new Application("shop.war", true, List.of(), content));
        return this;
    }

    Survey survey() {
        return new Survey(Model.root(configuration.resolve()), Model.root(configuration.clone()),
            new Survey.Settings("jdbc:postgresql://localhost/shop?password=secret", poolMax, cells, accepted), applications, waiting);
    }

    List<String> entries(String factory) {
        return survey().model().at(factory.split("/")).texts("entries");
    }

    /** Makes the changes, and refuses what WildFly would. */
    void apply(List<ModelNode> changes) {
        for (ModelNode change : changes) {
            List<String> address = Model.steps(change.get("address"));
            String operation = change.get("operation").asString();
            assertEquals(!operation.equals("add"), Model.root(configuration).at(address).exists(), change.toString());
            ModelNode resource = configuration.get(address.toArray(String[]::new));
            switch (operation) {
                case "add" -> resource.get("lookup").set(change.get("lookup"));
                case "remove" -> configuration.get(address.subList(0, address.size() - 1).toArray(String[]::new))
                    .remove(address.get(address.size() - 1));
                default -> resource.get(change.get("name").asString()).set(Model.root(change).value("value"));
            }
        }
        List<String> names = new ArrayList<>();
        Factory.allOf(survey()).forEach(factory -> names.addAll(factory.jndiNames()));
        survey().bindings().forEach(binding -> names.add(binding.name()));
        assertEquals(names.stream().distinct().toList(), names, "each JNDI name is bound once");
    }

    static void assertSays(List<Finding> findings, Finding.Level level, String text) {
        assertTrue(findings.stream().anyMatch(finding -> finding.level() == level && finding.toString().contains(text)),
            findings::toString);
        findings.forEach(finding -> assertFalse(finding.remedy().isEmpty() && finding.level() != Finding.Level.NOTE
            && finding.level() != Finding.Level.BROKEN, () -> "no remedy: " + finding));
    }

    static void assertGoesOn(List<Finding> findings) {
        assertEquals(List.of(), findings.stream().filter(Finding::fails).toList());
    }
}
