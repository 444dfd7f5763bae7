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
    /** Every destination is durable, and has no prefix. */
    private static final Pattern OF_DESTINATION = Pattern.compile("durable|enable-amq1-prefix");
    /** These tune a connection to Artemis. */
    private static final Pattern OF_FACTORY = Pattern.compile("enable-amq1-prefix|(min|max)-pool-size|.*-window-size|block-on-.*|ha"
        + "|(reconnect|initial-connect)-attempts|(max-)?retry-interval(-multiplier)?|call-(failover-)?timeout|connection-ttl"
        + "|client-failure-check-period");

    private DefinitionOptions() {
    }

    public static Set<String> unsupported(Collection<?> names, boolean ofFactory) {
        return names.stream().map(String::valueOf).filter((ofFactory ? OF_FACTORY : OF_DESTINATION).asMatchPredicate().negate())
            .collect(Collectors.toCollection(TreeSet::new));
    }
}
