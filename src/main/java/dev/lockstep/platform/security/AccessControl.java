package dev.lockstep.platform.security;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.security.AccessRefusedException.Reason;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.UriInfo;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether a call may reach its route, and for which tenant and subject. */
@ServerWide
@ApplicationScoped
public class AccessControl {
    static final String TENANT_HEADER = "x-queen-tenant";

    private static final Pattern BEARER = Pattern.compile("(?i)bearer +(\\S+) *");
    private static final Pattern UUID_TEXT = Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
    /** Characters that could make a path mean another one to the router. */
    private static final Pattern AMBIGUOUS_PATH = Pattern.compile("//|\\.\\.|[;%\\\\]");

    @Resource(lookup = "java:module/concurrent/lockstep")
    private ManagedExecutorService executor;

    private boolean readsTenantHeader;
    private List<String> skippedPaths;
    private boolean readersGetPayloads;
    /** Both null if the server asks for no tokens. */
    private TokenKeys keys;
    private TokenCheck tokens;

    /** For the container's proxy. */
    protected AccessControl() {
    }

    /** @throws IllegalStateException if the settings contradict each other, or protect less than they seem to */
    @Inject
    public AccessControl(Settings settings) {
        readsTenantHeader = settings.flag(Setting.TENANCY_HEADER);
        if (readsTenantHeader && !settings.flag(Setting.TRUSTED_PROXY)) {
            throw new IllegalStateException("QUEEN_TENANCY_HEADER without QUEEN_KV_TRUSTED_PROXY=1: anybody who can reach this server could"
                + " name any tenant; set it if a proxy in front of the server sets " + TENANT_HEADER + " itself");
        }
        skippedPaths = Arrays.stream(settings.text(Setting.JWT_SKIP_PATHS).split(",")).map(String::trim).filter(path -> !path.isEmpty())
            .toList();
        readersGetPayloads = settings.flag(Setting.JWT_READ_ONLY_PAYLOADS);
        if (!readersGetPayloads && !settings.flag(Setting.JWT_ENABLED)) {
            throw new IllegalStateException("LOCKSTEP_JWT_READ_ONLY_PAYLOADS=false without JWT_ENABLED=true: without tokens every caller is an"
                + " administrator, and gets payloads");
        }
        if (settings.flag(Setting.JWT_QUEUE_ROLES) && !settings.flag(Setting.JWT_ENABLED)) {
            throw new IllegalStateException("LOCKSTEP_JWT_QUEUE_ROLES=true without JWT_ENABLED=true: without tokens every caller is an"
                + " administrator of all queues");
        }
        OpenNode.check(settings);
        if (settings.flag(Setting.JWT_ENABLED)) {
            keys = new TokenKeys(settings, task -> executor.execute(task));
            requireIssuerAndAudience(settings);
            tokens = new TokenCheck(settings, keys);
        }
    }

    private void requireIssuerAndAudience(Settings settings) {
        List<String> missing = Stream.of(Setting.JWT_ISSUER, Setting.JWT_AUDIENCE).filter(setting -> !settings.isGiven(setting))
            .map(Setting::name).toList();
        if (keys.trustsProvider() && !missing.isEmpty()) {
            throw new IllegalStateException("JWT_JWKS_URL needs " + String.join(" and ", missing) + ": otherwise an administrator of the"
                + " provider's other tenants or applications is one here too. Set the iss and aud of your tokens, or * for any");
        }
    }

    /** Fetches the keys that the identity provider publishes, if there are any. */
    void start() {
        if (keys != null) {
            keys.load();
        }
    }

    void refreshKeys() {
        if (keys != null) {
            keys.refresh();
        }
    }

    boolean requiresTokens() {
        return tokens != null;
    }

    /** Whether a call of this path needs a token, unless its route is public. */
    public boolean requiresToken(String path) {
        return tokens != null && !isSkipped(path);
    }

    /** A caller with its roles. */
    record Admitted(Caller caller, Rights rights, CallRights onQueues, boolean getsAllPayloads) {
        static final Admitted NOBODY = new Admitted(Caller.ANONYMOUS, Rights.NONE, CallRights.UNRESTRICTED, false);

        /** Final only once the call's queues are checked. */
        boolean mayReadPayloads() {
            return getsAllPayloads || onQueues.operatesItsQueues();
        }
    }

    /**
     * Checks the call against the level of its route and returns its caller. Without tokens everybody is an admin. A token with patterns
     * passes, and is left to its {@link CallRights}.
     */
    Admitted check(ContainerRequestContext call, AccessLevel level) throws AccessRefusedException {
        if (level == AccessLevel.PUBLIC) {
            return Admitted.NOBODY;
        }
        TokenCheck.User user = authenticate(call);
        Rights rights = user == null ? Rights.ALL : user.rights();
        if (user != null && !rights.hasPatterns() && !rights.may(level)) {
            throw new AccessRefusedException(Reason.INSUFFICIENT_PERMISSIONS);
        }
        return new Admitted(new Caller(tenant(call.getHeaders().get(TENANT_HEADER)), user == null ? null : user.subject()),
            rights, rights.hasPatterns() ? new CallRights(rights, level, tokens.roleNames()::of, readersGetPayloads) : CallRights.UNRESTRICTED,
            readersGetPayloads || user != null && rights.may(AccessLevel.READ_WRITE));
    }

    /** Checks the call's token. Returns null if the call needs none. */
    TokenCheck.User authenticate(ContainerRequestContext call) throws AccessRefusedException {
        if (tokens == null || isSkipped(path(call.getUriInfo()))) {
            return null;
        }
        List<String> headers = call.getHeaders().get(HttpHeaders.AUTHORIZATION);
        Matcher bearer = BEARER.matcher(headers == null || headers.size() != 1 ? "" : headers.get(0));
        if (!bearer.matches()) {
            throw new AccessRefusedException(Reason.AUTHENTICATION_REQUIRED);
        }
        return tokens.check(bearer.group(1));
    }

    /** The path as it was sent, without the context root. */
    private static String path(UriInfo uri) {
        return uri.getRequestUri().getRawPath().substring(uri.getBaseUri().getRawPath().length() - 1);
    }

    /** Whether {@code JWT_SKIP_PATHS} covers the path. An entry that ends with a slash covers everything below it, except "/" itself. */
    boolean isSkipped(String path) {
        return skippedPaths.contains(path) || !AMBIGUOUS_PATH.matcher(path).find()
            && skippedPaths.stream().anyMatch(skipped -> skipped.length() > 1 && skipped.endsWith("/") && path.startsWith(skipped));
    }

    /** @param headers the values of the tenant header; null or empty if the call has none */
    UUID tenant(List<String> headers) throws AccessRefusedException {
        if (!readsTenantHeader || headers == null || headers.isEmpty()) {
            return Caller.DEFAULT_TENANT;
        }
        if (headers.size() > 1 || !UUID_TEXT.matcher(headers.get(0)).matches()) {
            throw new AccessRefusedException(Reason.INVALID_TENANT);
        }
        return UUID.fromString(headers.get(0));
    }
}
