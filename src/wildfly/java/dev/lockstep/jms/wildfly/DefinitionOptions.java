package dev.lockstep.jms.wildfly;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Which options the definition of a destination or a connection factory may have. They are those that make no difference to Lockstep. */
@NullMarked
public final class DefinitionOptions {
    /** The broker inside the server, whose place Lockstep takes. */
    private static final String OWN_BROKER = "connectors=in-vm";
    /** Every destination is durable, and has no prefix. */
    private static final Pattern OF_DESTINATION = Pattern.compile("durable|enable-amq1-prefix");
    /** These tune a connection to Artemis. */
    private static final Pattern OF_FACTORY = Pattern.compile("enable-amq1-prefix|(min|max)-pool-size|.*-window-size|block-on-.*|ha"
        + "|(reconnect|initial-connect)-attempts|(max-)?retry-interval(-multiplier)?|call-(failover-)?timeout|connection-ttl"
        + "|client-failure-check-period|" + OWN_BROKER);

    private DefinitionOptions() {
    }

    /** A property as {@link #unsupported} takes it: its name, with the value only if that decides. Other values may be secret. */
    public static String of(String name, String value) {
        return OWN_BROKER.equals(name.strip() + "=" + value.strip()) ? OWN_BROKER : name.strip();
    }

    public static Set<String> unsupported(Collection<?> names, boolean ofFactory) {
        return names.stream().map(String::valueOf).filter((ofFactory ? OF_FACTORY : OF_DESTINATION).asMatchPredicate().negate())
            .collect(Collectors.toCollection(TreeSet::new));
    }
}
