package dev.lockstep.platform.rest;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.connection.ClientConnection;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.contention.LockWaits;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.input.ReadsQuery;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.security.CurrentRequest;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the input that no parser of a route sees: unknown parameters, and a body sent to a {@link Destructive} route that takes none.
 * Puts the {@link Warnings} of a call that succeeded into its response and into the log. Lockstep's own routes come under the
 * limits of {@link LockWaits} here; those that an application adds to the WAR might not bear running twice.
 */
@NullMarked
@Provider
@ServerWide
@ApplicationScoped
// after the check of the token; and its response before PayloadFilter turns that into a tree
@Priority(Priorities.USER + 1)
public class InputFilter implements ContainerRequestFilter, ContainerResponseFilter {
    /** Has the first warning, because some responses have no body. */
    static final String HEADER = "x-lockstep-warning";
    private static final int MAX_UNUSED_BODY_BYTES = 65_536;
    private static final String CALL = InputFilter.class.getName();
    private static final System.Logger LOG = System.getLogger(InputFilter.class.getName());
    private static final Pattern NOT_IN_HEADERS = Pattern.compile("[^ -~]");
    private static final Set<String> EMPTY_BODIES = Set.of("", "null", "[]", "\"\"");

    private final Map<Method, Route> routes = new ConcurrentHashMap<>();

    @Inject
    private LockWaits lockWaits;

    @Context
    private ResourceInfo resource;

    /** What a method reads. {@code parameters} is null if it checks them itself. Those in {@code lists} may repeat. */
    private record Route(@Nullable KnownNames parameters, Set<String> lists, @Nullable Destructive destructive, boolean readsBody,
                         boolean isOwn, FailureLog log) {
        static Route of(Method method) {
            List<String> names = Stream.of(method.getParameters()).map(parameter -> parameter.getAnnotation(QueryParam.class))
                .filter(Objects::nonNull).map(QueryParam::value).toList();
            Set<String> lists = Stream.of(method.getParameters()).filter(parameter -> parameter.getType() == List.class)
                .map(parameter -> parameter.getAnnotation(QueryParam.class)).filter(Objects::nonNull).map(QueryParam::value)
                .collect(Collectors.toSet());
            boolean isOwn = method.getDeclaringClass().getName().startsWith("dev.lockstep.");
            boolean readsQuery = !isOwn || method.getDeclaringClass().isAnnotationPresent(ReadsQuery.class);
            return new Route(readsQuery ? null : KnownNames.of("parameter of this call's query", names), lists,
                method.getAnnotation(Destructive.class), List.of(method.getParameterTypes()).contains(byte[].class),
                isOwn, new FailureLog(LOG, "A client was warned"));
        }
    }

    private record Call(Route route, Warnings warnings) {
    }

    @Override
    public void filter(ContainerRequestContext request) {
        Route route = routes.computeIfAbsent(resource.getResourceMethod(), Route::of);
        if (route.isOwn()) {
            lockWaits.beginRequest(HttpMethod.GET.equals(request.getMethod()), CurrentRequest.http().getRequestURI());
        }
        UriInfo uri = request.getUriInfo();
        request.setProperty(CALL, new Call(route, Warnings.begin(route.destructive(), route.destructive() == null ? Map.of() : path(uri))));
        KnownNames parameters = route.parameters();
        if (parameters != null && CurrentRequest.http().getQueryString() != null) {
            Map<String, List<String>> single = new LinkedHashMap<>(uri.getQueryParameters());
            single.keySet().removeAll(route.lists());
            parameters.checkQuery(single);
        }
        if (!route.readsBody() && ClientConnection.of(CurrentRequest.http()).bodyRefusal() == ErrorCode.BAD_BODY) {
            throw RequestBodyReader.endedEarly();
        }
        if (route.destructive() != null && !route.readsBody()) {
            checkUnusedBody(unusedBody(request));
        }
    }

    private static Map<String, String> path(UriInfo uri) {
        return uri.getPathParameters().entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, part -> part.getValue().getFirst()));
    }

    private byte[] unusedBody(ContainerRequestContext request) {
        try {
            if (ClientConnection.of(CurrentRequest.http()).bodyRefusal() == null) {
                byte[] body = PostponedRequest.body(request.getEntityStream()).readNBytes(MAX_UNUSED_BODY_BYTES + 1);
                if (body.length <= MAX_UNUSED_BODY_BYTES) {
                    return PostponedRequest.keep(body);
                }
            }
        } catch (IOException clientHungUp) {
            throw RequestBodyReader.endedEarly();
        }
        throw new Refusal(ErrorCode.BAD_REQUEST, "this call takes no body");
    }

    private static void checkUnusedBody(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        if (text.startsWith("{")) {
            KnownNames.of("field of this call's body").check(JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST));
        } else if (!EMPTY_BODIES.contains(text)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "this call takes no body, and got " + Warnings.shown(text));
        }
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        // the route has answered, and what is still read for its body cannot be postponed
        LockWait.keepThread();
        if (!(request.getProperty(CALL) instanceof Call call) || call.warnings().isEmpty() || response.getStatus() >= 300) {
            return;
        }
        List<String> sentences = call.warnings().sentences();
        if (!sentences.isEmpty()) {
            response.getHeaders().putSingle(HEADER, NOT_IN_HEADERS.matcher(sentences.getFirst()).replaceAll("?"));
            call.route().log().add(Warnings.shown(request.getUriInfo().getPath(false)) + ": " + String.join(" | ", sentences), null);
        }
        if (hasRoom(request, response)) {
            response.setEntityStream(new WarnedBody(response.getEntityStream(), call.warnings()));
        }
    }

    /** In a map or a list of names, {@code warnings} would pass for data. Bytes have a length already. */
    private static boolean hasRoom(ContainerRequestContext request, ContainerResponseContext response) {
        Object body = response.getEntity();
        boolean isData = body instanceof Map || body instanceof List && HttpMethod.GET.equals(request.getMethod());
        return body != null && !isData && !(body instanceof byte[])
            && MediaType.APPLICATION_JSON_TYPE.isCompatible(response.getMediaType());
    }
}
