package dev.lockstep.platform.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.contention.Footprint;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.contention.LockWaits;
import dev.lockstep.platform.contention.PostponedException;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.input.Booleans;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.ClientAddress;
import dev.lockstep.platform.security.CurrentCaller;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes the entry of an {@link Audited} route once its change is made. What the server refused with a status of 4xx has changed nothing and
 * has no entry, unless it commits in parts and got 429 on the way. A dry run has none either.
 * If the entry cannot be written, it is in the server's log.
 */
@Provider
@Audited
@ApplicationScoped
public class AuditFilter implements ContainerRequestFilter, ContainerResponseFilter, ReaderInterceptor {
    private static final System.Logger LOG = System.getLogger(AuditFilter.class.getName());
    private static final String BODY = AuditFilter.class.getName();
    private static final String ADDRESS = BODY + ".address";
    private static final String WANTED = BODY + ".wanted";
    private static final String REQUESTED = "x-lockstep-audit";
    private static final int MAX_CHARS = 2000;
    /** The fields of a response, query or body that say what a change is about. */
    private static final List<String> NAMES = List.of("queue", "consumerGroup", "partition", "tenant", "transactionId", "originalTransactionId");
    /** Parameters of a path that say little to people: they are left out if the response has names. */
    private static final Set<String> IDS = Set.of("id", "partitionId");
    private static final ObjectMapper JSON = new ObjectMapper();

    @Inject
    private AuditRepository entries;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Settings settings;
    @Inject
    private LockWaits lockWaits;
    @Context
    private HttpServletRequest servletRequest;
    @Context
    private ResourceInfo resource;

    /** The servlet's request is at hand only now: a switch answers the pops that wait, and RESTEasy then forgets the request of this thread. */
    @Override
    public void filter(ContainerRequestContext request) {
        boolean isWanted = isWanted(request);
        request.setProperty(WANTED, isWanted);
        if (!isWanted) {
            return;
        }
        request.setProperty(ADDRESS, ClientAddress.of(servletRequest, settings));
        Class<?> route = resource.getResourceClass();
        lockWaits.beginChange(() -> Footprint.overwriting(caller.get().tenant(), List.of(List.of(route, target(request)))));
    }

    private boolean isWanted(ContainerRequestContext request) {
        return !resource.getResourceMethod().getAnnotation(Audited.class).onRequest()
            || Booleans.read(REQUESTED, request.getHeaderString(REQUESTED), false);
    }

    /** What the request changes, so that changes of the same thing keep their order. */
    private static Set<String> target(ContainerRequestContext request) {
        UriInfo uri = request.getUriInfo();
        Set<String> names = new HashSet<>();
        uri.getPathParameters(false).values().forEach(names::addAll);
        NAMES.forEach(name -> names.addAll(uri.getQueryParameters().getOrDefault(name, List.of())));
        addNames(names, body(request));
        // an abort answers within seconds, so it must not line up behind a cancellation that waits
        names.addAll(uri.getQueryParameters().getOrDefault("abort", List.of()));
        return names;
    }

    private static JsonNode body(ContainerRequestContext request) {
        return request.getProperty(BODY) instanceof byte[] bytes ? withoutPayload(bytes) : NullNode.instance;
    }

    @Override
    public Object aroundReadFrom(ReaderInterceptorContext context) throws IOException {
        Object body = context.proceed();
        context.setProperty(BODY, body);
        return body;
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        int status = response.getStatus();
        boolean isPartlyDone = status == ErrorCode.OVERLOADED.status() && LockWait.hasCommitted();
        if (status == PostponedException.STATUS || status >= 400 && status < 500 && !isPartlyDone) {
            return;
        }
        // an earlier filter may have answered before this one saw the request
        if (!(request.getProperty(WANTED) instanceof Boolean wanted ? wanted : isWanted(request))) {
            return;
        }
        LockWait.endChange();
        JsonNode answer = JSON.valueToTree(response.getEntity());
        // by the response, because any body may have a field of this name
        if (answer.path("dryRun").asBoolean()) {
            return;
        }
        UriInfo uri = request.getUriInfo();
        String query = uri.getRequestUri().getRawQuery();
        JsonNode body = body(request);
        String action = cut(request.getMethod() + " " + uri.getRequestUri().getRawPath());
        String detail = cut(AuditDetail.of((query == null ? "" : "?" + query + " ") + (body.isNull() ? "" : body), answer).column());
        Caller by = caller.get();
        String address = (String) request.getProperty(ADDRESS);
        try {
            String subject = cut(String.join(" / ", names(uri, body, answer)));
            transactions.run(() -> entries.add(by, address, action, subject, status, detail));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "an entry of the audit log could not be written: "
                + LogText.of(by + " " + action + " " + detail), e);
        }
    }

    /** The names in the response, the path, the query and the body. */
    private static Set<String> names(UriInfo uri, JsonNode body, JsonNode response) {
        Set<String> names = new LinkedHashSet<>();
        addNames(names, response);
        boolean isNamed = !names.isEmpty();
        uri.getPathParameters(false).forEach((parameter, segments) -> segments.stream().filter(segment -> !isNamed || !IDS.contains(parameter))
            .map(Names::ofSegment).forEach(names::add));
        NAMES.forEach(name -> names.addAll(uri.getQueryParameters().getOrDefault(name, List.of())));
        addNames(names, body);
        return names;
    }

    /** The body without what a message or a key contains, which the log would keep for long. Null if it is no JSON: the route has its own rules. */
    private static JsonNode withoutPayload(byte[] body) {
        try {
            JsonNode sent = JSON.readTree(body);
            return sent instanceof ObjectNode fields ? fields.without(List.of("payload", "headers", "value"))
                : sent.isMissingNode() ? NullNode.instance : sent;
        } catch (IOException noJson) {
            return NullNode.instance;
        }
    }

    private static void addNames(Set<String> names, JsonNode fields) {
        if (fields != null) {
            NAMES.stream().map(fields::path).filter(JsonNode::isTextual).map(JsonNode::textValue).forEach(names::add);
        }
    }

    /** Null for an empty text. */
    private static String cut(String text) {
        String storable = text.replace('\0', ' ').strip();
        return storable.isEmpty() ? null : storable.length() <= MAX_CHARS ? storable : storable.substring(0, MAX_CHARS);
    }
}
