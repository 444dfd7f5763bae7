package dev.lockstep.platform.rest;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.idempotency.RepeatedCallException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Keeps web pages from using the API through the browser of somebody who can reach it (docs/security.md). The browser's headers
 * {@code Sec-Fetch-Site}, {@code Origin} or {@code Referer} show that a page is from another site. The header {@code Host} shows that a
 * page has pointed its own host name to this server (DNS rebinding). Clients other than browsers send none of these, and are admitted.
 *
 * @param origins pages that may call, such as {@code https://shop.example}
 * @param hosts names of this server; empty if none are configured
 * @param local whether only programs of this machine can reach the server
 * @param guarded whether calls need tokens, which a foreign page does not have
 * @param log gets the refusals that a proxy may have caused
 */
record BrowserRules(List<String> origins, List<String> hosts, boolean local, boolean guarded, RefusalLog log) {
    private static final System.Logger LOG = System.getLogger(BrowserRules.class.getName());
    private static final String HEALTH = "/health";
    private static final Pattern ADDRESS = Pattern.compile("[\\d.]+|\\[.*]");
    /** Names that nobody can register, so no foreign page can have them. */
    private static final Pattern PRIVATE_NAME = Pattern.compile("[^.]+|.*\\.(localhost|local|internal|home\\.arpa|test)");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\..*|::1|\\[::1]");
    private static final String PREFLIGHT_SECONDS = "600";

    static BrowserRules of(Settings settings) {
        return new BrowserRules(list(settings.text(Setting.ALLOWED_ORIGINS)), list(settings.text(Setting.ALLOWED_HOSTS)),
            isLoopback(settings.text(Setting.BIND_ADDRESS)), settings.flag(Setting.JWT_ENABLED),
            new RefusalLog(line -> LOG.log(System.Logger.Level.WARNING, line)));
    }

    private static boolean isLoopback(String address) {
        return LOOPBACK.matcher(address).matches();
    }

    private static List<String> list(String text) {
        return Arrays.stream(text.toLowerCase(Locale.ROOT).split(",")).map(String::trim).filter(entry -> !entry.isEmpty()).toList();
    }

    /**
     * Adds the headers that an allowed page needs to read the response. Returns false if they are the whole response.
     *
     * @throws Refusal if the call comes from a page that may not make it, or for a host name that is not this server's
     */
    boolean admit(HttpServletRequest request, HttpServletResponse response) {
        String host = request.getHeader(HttpHeaders.HOST);
        String site = request.getHeader("Sec-Fetch-Site");
        String origin = request.getHeader("Origin");
        boolean allowed = origin != null && origins.contains(origin.toLowerCase(Locale.ROOT));
        boolean suspicious = site == null && !allowed && (origin != null || isBrowser(request) || isBrowserInDisguise(request));
        if (host != null && !isKnown(nameOf(host), suspicious) && !request.getRequestURI().equals(request.getContextPath() + HEALTH)
            && !ConsoleServlet.serves(request)) {
            log.unknownHost(nameOf(host));
            throw new Refusal(ErrorCode.UNKNOWN_HOST, "this server does not answer to the host name " + nameOf(host)
                + "; LOCKSTEP_ALLOWED_HOSTS lists its names");
        }
        if (allowed) {
            return allow(origin, request, response);
        }
        if (!isOwnPage(request, host, site, origin) && !ConsoleServlet.serves(request)) {
            if (site == null && origin != null && host != null) {
                log.otherOrigin(origin, host);
            }
            throw new Refusal(ErrorCode.CROSS_SITE, "a web page of another site may not call this server; LOCKSTEP_ALLOWED_ORIGINS lists those that may");
        }
        return true;
    }

    private static String nameOf(String host) {
        int port = host.lastIndexOf(':');
        String name = port > host.lastIndexOf(']') ? host.substring(0, port) : host;
        return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name).toLowerCase(Locale.ROOT);
    }

    /** @param suspicious if a browser has not said that the page came over HTTPS or from this machine */
    private boolean isKnown(String name, boolean suspicious) {
        if (name.equals("localhost") || name.endsWith(".localhost") || hosts.contains(name) || ADDRESS.matcher(name).matches()) {
            return true;
        }
        if (!hosts.isEmpty() || local && !guarded) {
            return false;
        }
        return guarded || !suspicious || PRIVATE_NAME.matcher(name).matches();
    }

    private static boolean isBrowser(HttpServletRequest request) {
        return isBrowser(request.getHeader(HttpHeaders.USER_AGENT));
    }

    static boolean isBrowser(String agent) {
        return agent != null && agent.startsWith("Mozilla/");
    }

    /**
     * In some browsers a page can change its User-Agent. But browsers always send Accept-Language, and pages cannot send Sec-Fetch-Mode, which
     * Node.js sends with it.
     */
    private static boolean isBrowserInDisguise(HttpServletRequest request) {
        return request.getHeader(HttpHeaders.ACCEPT_LANGUAGE) != null && request.getHeader("Sec-Fetch-Mode") == null;
    }

    private boolean isOwnPage(HttpServletRequest request, String host, String site, String origin) {
        if (site != null) {
            return site.equals("same-origin") || site.equals("none") || isLinkToPage(request);
        }
        if (origin != null) {
            return isOf(host, origin);
        }
        // older browsers, and all of them over plain HTTP: of the GET requests only pops change something
        if (!request.getRequestURI().contains("/pop") || !isBrowser(request)) {
            return true;
        }
        String referer = request.getHeader("Referer");
        return isOf(host, referer) || referer != null && origins.stream().anyMatch(page -> referer.startsWith(page + "/"));
    }

    /** Whether the call only opens a page, because somebody has followed a link. The API has no pages, and the console's have no data. */
    private static boolean isLinkToPage(HttpServletRequest request) {
        String path = request.getRequestURI();
        return request.getMethod().equals(HttpMethod.GET) && "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
            && "document".equals(request.getHeader("Sec-Fetch-Dest")) && !path.contains("api") && !path.contains("%");
    }

    /** Whether an address such as {@code http://localhost:6632/x} has this host. */
    private static boolean isOf(String host, String address) {
        if (host == null || address == null) {
            return false;
        }
        int start = address.indexOf("://") + 3;
        int end = address.indexOf('/', start);
        if (start < 3) {
            return false;
        }
        String authority = address.substring(start, end < 0 ? address.length() : end);
        // browsers leave the default port out, but a proxy may add it
        return host.equalsIgnoreCase(authority) || host.equalsIgnoreCase(authority + (address.startsWith("https:") ? ":443" : ":80"));
    }

    private static boolean allow(String origin, HttpServletRequest request, HttpServletResponse response) {
        response.setHeader("Access-Control-Allow-Origin", origin);
        response.addHeader(HttpHeaders.VARY, "Origin");
        response.setHeader("Access-Control-Expose-Headers", HttpHeaders.RETRY_AFTER + ", " + RepeatedCallException.HEADER
            + ", " + InputFilter.HEADER);
        if (!request.getMethod().equals(HttpMethod.OPTIONS) || request.getHeader("Access-Control-Request-Method") == null) {
            return true;
        }
        response.setHeader("Access-Control-Allow-Methods", "GET, POST, PUT, DELETE");
        String headers = request.getHeader("Access-Control-Request-Headers");
        if (headers != null) {
            response.setHeader("Access-Control-Allow-Headers", headers);
        }
        response.setHeader("Access-Control-Max-Age", PREFLIGHT_SECONDS);
        response.setStatus(HttpServletResponse.SC_NO_CONTENT);
        return false;
    }
}
