package dev.lockstep.move;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How to reach a database, for the driver and for PostgreSQL's own programs.
 *
 * @param options those that both understand alike
 */
@NullMarked
record Address(String host, int port, String database, Map<String, String> options) {
    private static final Set<String> OPTIONS = Set.of("user", "password", "sslmode", "sslrootcert");
    private static final int STANDARD_PORT = 5432;

    /** @throws IllegalArgumentException without the URL in its message, which may hold a password */
    static Address parse(String url, @Nullable String password) {
        String form = "a database is named as postgresql://user@host:port/database, with one host";
        URI uri;
        try {
            uri = new URI(url.replaceFirst("^jdbc:", ""));
        } catch (URISyntaxException quotesTheUrl) {
            throw new IllegalArgumentException(form);
        }
        if (!Objects.toString(uri.getScheme()).matches("postgres(ql)?") || uri.getHost() == null || uri.getPath().length() < 2) {
            throw new IllegalArgumentException(form);
        }
        Map<String, String> options = new TreeMap<>(Map.of("user", "postgres", "password", Objects.toString(password, "")));
        if (uri.getRawUserInfo() != null) {
            String[] login = uri.getRawUserInfo().split(":", 2);
            options.put("user", decoded(login[0]));
            if (login.length > 1) {
                options.put("password", decoded(login[1]));
            }
        }
        for (String option : uri.getRawQuery() == null ? new String[0] : uri.getRawQuery().split("&", -1)) {
            String[] parts = option.split("=", 2);
            if (parts.length < 2 || !OPTIONS.contains(parts[0])) {
                throw new IllegalArgumentException("a URL may have the options user, password, sslmode and sslrootcert, and no other");
            }
            options.put(parts[0], decoded(parts[1]));
        }
        return new Address(uri.getHost(), uri.getPort() < 0 ? STANDARD_PORT : uri.getPort(), uri.getPath().substring(1), options);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Another database of the same server. A database cannot be closed from inside. */
    Address beside() {
        return new Address(host, port, database.equals("postgres") ? "template1" : "postgres", options);
    }

    Connection connect() throws SQLException {
        Properties properties = new Properties();
        properties.putAll(options);
        properties.putAll(Map.of("ApplicationName", "lockstep-move", "tcpKeepAlive", "true", "loginTimeout", "30"));
        String name = URLEncoder.encode(database, StandardCharsets.UTF_8);
        return DriverManager.getConnection("jdbc:postgresql://" + host + ":" + port + "/" + name, properties);
    }

    String password() {
        return options.getOrDefault("password", "");
    }

    /** In the form of libpq. Arguments of programs are visible to all users of a machine, so these get the password otherwise. */
    String conninfo(boolean withPassword) {
        Map<String, String> all = new TreeMap<>(options);
        all.putAll(Map.of("host", host.replaceAll("[\\[\\]]", ""), "port", Integer.toString(port), "dbname", database));
        return all.entrySet().stream().filter(entry -> withPassword || !entry.getKey().equals("password"))
            .map(entry -> entry.getKey() + "='" + entry.getValue().replace("\\", "\\\\").replace("'", "\\'") + "'")
            .collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
        return host + ":" + port + "/" + database;
    }
}
