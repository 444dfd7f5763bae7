package dev.lockstep.jms;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.broker.Milliseconds;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A connection factory as text, in the forms that Artemis reads: {@code http://a:6632?clientID=x} or {@code (http://a,http://b)?ha=true}.
 * What is wrong throws {@link IllegalArgumentException}. Its message never has the URL, which may hold a password.
 */
@NullMarked
final class FactoryUrl {
    private final List<URI> servers = new ArrayList<>();
    private String token;
    private String clientId = "";
    private String allowedClasses = "";
    private Optional<Duration> patience = Optional.empty();

    /** @param token empty for none */
    FactoryUrl(String url, String token) {
        this.token = token;
        int end = url.startsWith("(") ? url.lastIndexOf(')') : -1;
        for (String server : (end < 0 ? url : url.substring(1, end)).split(",\\s*(?=[\\w+-]+://)", -1)) {
            int query = (server + "?").indexOf('?');
            servers.add(address(server.substring(0, query)));
            readOptions(server.substring(query));
        }
        readOptions(end < 0 ? "" : url.substring(end + 1));
    }

    private static URI address(String text) {
        try {
            URI address = new URI(text.strip());
            if (address.getHost() != null && address.getUserInfo() == null && String.valueOf(address.getScheme()).matches("https?")) {
                return address;
            }
        } catch (URISyntaxException e) {
            throw notAnAddress();
        }
        throw notAnAddress();
    }

    private static IllegalArgumentException notAnAddress() {
        return new IllegalArgumentException("Lockstep speaks HTTP on a port of its own: give an address like http://localhost:6632");
    }

    private void readOptions(String query) {
        for (String option : query.replaceFirst("^\\?", "").split("[&;]", -1)) {
            int equals = (option + "=").indexOf('=');
            if (!option.isBlank()) {
                read(option.substring(0, equals).strip(), decoded(option.substring(equals).replaceFirst("^=", "")));
            }
        }
    }

    /** A plus stays one, because tokens have them. */
    private static String decoded(String value) {
        return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private void read(String name, String value) {
        switch (name.toLowerCase(Locale.ROOT)) {
            case "clientid" -> clientId = value;
            case "password" -> token = value;
            case "allowedclasses" -> allowedClasses += "," + value;
            // Artemis names a class, or a package with those below it
            case "deserializationallowlist", "deserializationwhitelist" -> allowedClasses += Stream.of(value.split(",", -1))
                .map(String::strip).filter(one -> !one.isEmpty())
                .map(one -> one.equals("*") ? ",*" : "," + one + "," + one + ".**").collect(Collectors.joining());
            case "patience" -> patience = Optional.of(millis(value));
            case "sslenabled" -> requireTls(Boolean.parseBoolean(value));
            default -> ArtemisOptions.requireHarmless(name, value);
        }
    }

    private static Duration millis(String value) {
        if (!value.matches("\\d{1,12}(ms|s)?")) {
            throw new IllegalArgumentException("the option patience is a number of milliseconds, not " + value);
        }
        return Duration.ofMillis(Milliseconds.parse("The option patience", value));
    }

    private void requireTls(boolean wanted) {
        if (wanted && servers.stream().anyMatch(server -> server.getScheme().equals("http"))) {
            throw new IllegalArgumentException("the option sslEnabled needs addresses that begin with https://");
        }
    }

    LockstepConnectionFactory factory() {
        LockstepClient.Builder builder = LockstepClient.builder(servers.toArray(URI[]::new));
        LockstepClient client = (token.isEmpty() ? builder : builder.token(() -> token)).build();
        LockstepConnectionFactory factory = new LockstepConnectionFactory(patience.map(client::patience).orElse(client))
            .allowedClasses(allowedClasses);
        return clientId.isEmpty() ? factory : factory.clientId(clientId);
    }
}
