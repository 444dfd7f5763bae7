package dev.lockstep.platform.rest;

import dev.lockstep.platform.error.LogText;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Logs each distinct refusal of {@link BrowserRules} that a proxy may have caused. Anybody can cause one, so their number is limited. */
@NullMarked
final class RefusalLog {
    static final int MAX_LINES = 50;
    static final int MAX_HEADER_LENGTH = 300;
    private static final String PASS_HOST = "If a proxy changes the header Host, let it pass the header on with its port"
        + " (in nginx: proxy_set_header Host $http_host).";

    private final Consumer<String> log;
    private final Set<String> logged = new HashSet<>();

    RefusalLog(Consumer<String> log) {
        this.log = log;
    }

    void unknownHost(String name) {
        add("Refused a request for the host name " + shown(name) + ". If clients use this name, add it to LOCKSTEP_ALLOWED_HOSTS. "
            + PASS_HOST);
    }

    void otherOrigin(String origin, String host) {
        add("Refused a request of a page at " + shown(origin) + ", because it was sent to " + shown(host) + ". " + PASS_HOST
            + " Or, if the page is yours, add it to LOCKSTEP_ALLOWED_ORIGINS.");
    }

    private static String shown(String header) {
        return LogText.of(header.substring(0, Math.min(header.length(), MAX_HEADER_LENGTH)));
    }

    private synchronized void add(String line) {
        if (logged.size() < MAX_LINES && logged.add(line)) {
            log.accept(line + (logged.size() < MAX_LINES ? " This is logged once." : " No further refusals are logged."));
        }
    }
}
