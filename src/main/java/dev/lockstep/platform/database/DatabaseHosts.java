package dev.lockstep.platform.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Tries the hosts of a URL one by one, each with the whole timeouts. PostgreSQL's driver shares them among all hosts, so a silent one
 * would leave no time for the primary.
 */
@NullMarked
final class DatabaseHosts {
    private static final String UNREACHABLE = "08001";
    /** For the hosts whose last login has failed, in which order that happened. */
    private static final Map<Host, Long> FAILURES = new ConcurrentHashMap<>();
    private static final AtomicLong FAILURE_COUNT = new AtomicLong();

    /** Logs in with a URL. */
    interface Login {
        @Nullable Connection to(String url) throws SQLException;
    }

    private record Host(String name, String port) {
        /** The URL keeps its other hosts, because a connection reports it, and later logins may use that. */
        String chosenIn(String url) {
            return url + (url.contains("?") ? "&" : "?") + "PGHOST=" + name + "&PGPORT=" + port;
        }
    }

    private DatabaseHosts() {
    }

    /** Returns the connection to the first host that accepts the login. Those that have failed come last. */
    static @Nullable Connection connect(String given, Properties properties, Login login) throws SQLException {
        String url = given.replaceFirst("[?&]PGHOST=[^&,]*&PGPORT=\\d+$", "");
        List<Host> hosts = hostsOf(url, properties);
        if (hosts.size() < 2) {
            return login.to(given);
        }
        List<SQLException> failures = new ArrayList<>();
        for (Host host : hosts) {
            try {
                Connection connection = login.to(host.chosenIn(url));
                FAILURES.remove(host);
                return connection;
            } catch (SQLException e) {
                FAILURES.put(host, FAILURE_COUNT.incrementAndGet());
                failures.add(e);
            }
        }
        // a rejected password says more than a host that is down
        SQLException reported = failures.stream().filter(e -> !UNREACHABLE.equals(e.getSQLState())).findFirst().orElse(failures.getLast());
        failures.stream().filter(other -> !other.equals(reported)).forEach(reported::addSuppressed);
        throw reported;
    }

    /** In the order of their turns. Empty if the driver must choose, because the URL is wrong or only prefers a kind of server. */
    private static List<Host> hostsOf(String url, Properties properties) throws SQLException {
        Optional<Properties> parsed = Optional.ofNullable(Driver.parseURL(url, properties))
            .filter(all -> !text(PGProperty.TARGET_SERVER_TYPE, all).startsWith("prefer"));
        if (parsed.isEmpty()) {
            return List.of();
        }
        String[] names = text(PGProperty.PG_HOST, parsed.get()).split(",");
        String[] ports = text(PGProperty.PG_PORT, parsed.get()).split(",");
        List<Host> hosts = new ArrayList<>();
        for (int i = 0; i < names.length; i++) {
            hosts.add(new Host(names[i], ports[i]));
        }
        if (PGProperty.LOAD_BALANCE_HOSTS.getBoolean(parsed.get())) {
            Collections.shuffle(hosts);
        }
        Map<Host, Long> failures = Map.copyOf(FAILURES);
        return hosts.stream().sorted(Comparator.comparing(host -> failures.getOrDefault(host, 0L))).toList();
    }

    private static String text(PGProperty property, Properties all) {
        return Objects.requireNonNullElse(property.getOrDefault(all), "");
    }
}
