package dev.lockstep.jms;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Tells the options of Artemis' connection factories that Lockstep may ignore from those that an application relies on. */
@NullMarked
final class ArtemisOptions {
    /** They tune the wire, buffers, threads or the way back to a server, or ask for less than Lockstep gives. */
    private static final Pattern TUNING = Pattern.compile("ha|user|(initialconnect|reconnect|failover)attempts|(max)?retryinterval"
        + "|retryintervalmultiplier|failoveroninitialconnection|usetopologyforloadbalancing|connectionloadbalancingpolicyclassname"
        + "|connectionttl|clientfailurecheckperiod|call(failover)?timeout|connecttimeoutmillis|(consumer|producer|confirmation)windowsize"
        + "|(dupsok|transaction)batchsize|blockon(acknowledge|(non)?durablesend)|preacknowledge|minlargemessagesize|cachedestinations"
        + "|cachelargemessagesclient|compresslargemessages?|compressionlevel|useglobalpools|(scheduled)?threadpoolmaxsize"
        + "|initialmessagepacketsize|tcpnodelay|tcp(send|receive)buffersize|use(epoll|kqueue|nio)|httpupgrade(enabled|endpoint)");

    /** An option that changes what an application sees, unless it has the harmless value. */
    private record Rule(String names, String harmless, String remedy) {
    }

    private static final List<Rule> RULES = List.of(
        new Rule("enableamq1prefix|enable1xprefixes", "false", "Lockstep's destinations have no prefix. Remove it"),
        new Rule("autogroup", "false", "set JMSXGroupID on the messages that must keep their order"),
        new Rule("groupid", "", "set JMSXGroupID on the messages that must keep their order"),
        new Rule("(consumer|producer)maxrate", "-1", "limit the rate of the queue instead"),
        new Rule("(factory)?type", "(queue_|topic_)?cf|generic|queue|topic", "Lockstep has no XAConnectionFactory"),
        new Rule("deserialization(deny|black)list", "", "Lockstep reads only the classes that allowedClasses names"),
        new Rule("(trust|key)store.*|enabled(protocols|ciphersuites)|verifyhost|trustall", "", "TLS has the settings of the JVM, such as"
            + " javax.net.ssl.trustStore"),
        new Rule("(incoming|outgoing)interceptorlist", "", "Lockstep calls no interceptors"));

    private ArtemisOptions() {
    }

    /**
     * Accepts a name as in a URL or as in WildFly's configuration: {@code consumerWindowSize} or {@code consumer-window-size}.
     *
     * @throws IllegalArgumentException if the option is unknown, or ignoring it would change what the application does
     */
    static void requireHarmless(String name, String value) {
        String plain = name.replace("-", "").toLowerCase(Locale.ROOT);
        if (TUNING.matcher(plain).matches()) {
            return;
        }
        Rule rule = RULES.stream().filter(one -> plain.matches(one.names())).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("Lockstep does not know the option " + name + ". Correct or remove it"));
        if (!value.strip().toLowerCase(Locale.ROOT).matches(rule.harmless())) {
            throw new IllegalArgumentException("the option " + name + " is not supported: " + rule.remedy());
        }
    }
}
