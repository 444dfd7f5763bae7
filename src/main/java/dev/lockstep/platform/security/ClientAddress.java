package dev.lockstep.platform.security;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The address that a request came from. Each proxy appends that of its own client to a header; what stands before may be forged. */
@NullMarked
public final class ClientAddress {
    /** IPv4, or IPv6 in brackets, each perhaps with a port; or bare IPv6. */
    private static final Pattern ADDRESS =
        Pattern.compile("(?:(\\d{1,3}(?:\\.\\d{1,3}){3})|\\[([\\p{XDigit}:.]{2,45})])(?::\\d{1,5})?|((?=.*:.*:)[\\p{XDigit}:.]{2,45})");
    private static final int MAX_LENGTH = 53;

    private ClientAddress() {
    }

    /** The address of the connection, unless trusted proxies name another. */
    public static String of(HttpServletRequest request, Settings settings) {
        return forwarded(Collections.list(request.getHeaders("X-Forwarded-For")), settings).orElseGet(request::getRemoteAddr);
    }

    static Optional<String> forwarded(List<String> headers, Settings settings) {
        int hops = settings.flag(Setting.TRUSTED_PROXY) ? (int) settings.number(Setting.PROXY_HOPS) : 0;
        String[] entries = String.join(",", headers).split(",", -1);
        return hops == 0 || entries.length < hops ? Optional.empty()
            : Optional.of(entries[entries.length - hops].strip()).filter(entry -> entry.length() <= MAX_LENGTH).map(ADDRESS::matcher)
                .filter(Matcher::matches).map(found -> Stream.of(1, 2, 3).map(found::group).filter(Objects::nonNull).toList().getFirst());
    }
}
