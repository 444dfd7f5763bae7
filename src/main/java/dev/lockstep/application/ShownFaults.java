package dev.lockstep.application;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.worker.spi.ApplicationFaults;
import dev.lockstep.worker.spi.ApplicationFaults.Fault;
import dev.lockstep.worker.spi.ApplicationFaults.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.jspecify.annotations.NullMarked;

/** The faults of this node's applications that need a person. Shows them as a metric, and by JMX for the installer, which has no token. */
@NullMarked
@ApplicationScoped
public class ShownFaults {
    private static final System.Logger LOG = System.getLogger(ShownFaults.class.getName());
    private static final String MBEAN = "dev.lockstep:type=Applications";
    private static final Pattern JNDI_PREFIX = Pattern.compile("^(java:)?/?");

    @Inject
    private Metrics metrics;
    @Inject
    private Settings settings;
    private boolean isRegistered;

    /** What JMX shows. */
    public interface Applications {
        /** The kind of each fault, a space, and its message. */
        String[] getFaults();
    }

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        if (!Cell.current().isFirst()) {
            return;
        }
        for (Kind kind : Kind.values()) {
            metrics.gauge("lockstep.application.faults", "Beans and handlers that cannot start, and second data sources",
                () -> all().stream().filter(fault -> fault.kind() == kind).count(), "kind", wireName(kind));
        }
        Applications shown = Cell.bound(() -> all().stream().map(fault -> wireName(fault.kind()) + " " + fault.message())
            .toArray(String[]::new))::get;
        try {
            ManagementFactory.getPlatformMBeanServer().registerMBean(new StandardMBean(shown, Applications.class), new ObjectName(MBEAN));
            isRegistered = true;
        } catch (JMException e) {
            LOG.log(System.Logger.Level.DEBUG, "another Lockstep of this server has the MBean", e);
        }
    }

    void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        try {
            if (isRegistered) {
                ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(MBEAN));
            }
        } catch (JMException e) {
            LOG.log(System.Logger.Level.DEBUG, "the MBean is gone already", e);
        }
    }

    /** Without the data sources that the operator has accepted. */
    public List<Fault> all() {
        return without(settings.text(Setting.ACCEPTED_DATA_SOURCES), ApplicationFaults.all());
    }

    static List<Fault> without(String dataSources, List<Fault> faults) {
        return faults.stream()
            .filter(fault -> fault.kind() != Kind.SECOND_DATA_SOURCE || !names(dataSources, fault.name()))
            .sorted(Comparator.comparing(Fault::message)).toList();
    }

    /** Whether the operator has accepted that this data source does not commit with messages. */
    boolean isAccepted(String source) {
        return settings.isGiven(Setting.ACCEPTED_DATA_SOURCES) && names(settings.text(Setting.ACCEPTED_DATA_SOURCES), source);
    }

    private static boolean names(String dataSources, String source) {
        return Stream.of(dataSources.split(",", -1)).map(ShownFaults::plain).anyMatch(plain(source)::equals);
    }

    private static String plain(String jndiName) {
        return JNDI_PREFIX.matcher(jndiName.strip()).replaceFirst("");
    }

    private static String wireName(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
