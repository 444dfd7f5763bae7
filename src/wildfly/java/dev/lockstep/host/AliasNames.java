package dev.lockstep.host;

import dev.lockstep.install.Jndi;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.dmr.ModelNode;
import org.jboss.dmr.ModelType;
import org.jspecify.annotations.NullMarked;

/**
 * The checked value of {@code LOCKSTEP_DATA_SOURCE_ALIASES}.
 *
 * @param names those that can be bound, each in one spelling
 * @param faults a sentence for each of the others
 */
@NullMarked
record AliasNames(List<String> names, List<String> faults) {
    private static final Pattern GLOBAL_NAME = Pattern.compile("java:(jboss|global)?(/[^/\\s:;,\"'\\\\]+)+");
    private static final Set<String> NAMING_ATTRIBUTES = Set.of("jndi-name", "entries");
    /** WildFly binds these without a line in its configuration. */
    private static final List<String> BUILT_IN = List.of("java:/TransactionManager", "java:jboss/TransactionManager",
        "java:jboss/UserTransaction", "java:jboss/TransactionSynchronizationRegistry");

    /** @param subsystems the server's configuration, by the names of its subsystems */
    static AliasNames of(String setting, ModelNode subsystems) {
        List<String> bound = new ArrayList<>(BUILT_IN);
        if (subsystems.hasDefined("naming", "binding")) {
            bound.addAll(subsystems.get("naming", "binding").keys());
        }
        namesIn(subsystems).forEach(bound::add);

        List<String> names = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        for (String name : Stream.of(setting.split(",")).map(String::strip).filter(one -> !one.isEmpty()).toList()) {
            String full = Jndi.full(name);
            if (!GLOBAL_NAME.matcher(name).matches() || !GLOBAL_NAME.matcher(full).matches()) {
                faults.add(name + " is not a global JNDI name, such as java:/jdbc/shop or java:jboss/datasources/ShopDS");
            } else if (!names.contains(full)) {
                Stream.concat(bound.stream().map(Jndi::full), names.stream()).filter(other -> overlap(full, other)).findFirst()
                    .ifPresentOrElse(other -> faults.add(name + " is bound already" + (other.equals(full) ? "" : ", as part of " + other)),
                        () -> names.add(full));
            }
        }
        return new AliasNames(names, faults);
    }

    /** A name cannot be both an object and the context of another. */
    private static boolean overlap(String one, String other) {
        return (one + "/").startsWith(other + "/") || other.startsWith(one + "/");
    }

    private static Stream<String> namesIn(ModelNode resource) {
        return resource.getType() != ModelType.OBJECT ? Stream.empty() : resource.asPropertyList().stream()
            .flatMap(part -> NAMING_ATTRIBUTES.contains(part.getName()) ? texts(part.getValue()) : namesIn(part.getValue()));
    }

    private static Stream<String> texts(ModelNode value) {
        try {
            return value.getType() == ModelType.LIST ? value.asList().stream().flatMap(AliasNames::texts)
                : Stream.ofNullable(value.resolve().asStringOrNull());
        } catch (IllegalStateException expressionThatOnlyTheServerResolves) {
            return Stream.empty();
        }
    }
}
