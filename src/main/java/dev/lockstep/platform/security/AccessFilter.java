package dev.lockstep.platform.security;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.error.Refusal;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.Annotation;
import java.util.List;

/**
 * Checks each call before anything reads its body. A call that matches no route needs a token too: a stranger must not learn which
 * routes exist.
 */
@Provider
@ServerWide
@ApplicationScoped
@Priority(Priorities.AUTHENTICATION)
public class AccessFilter implements ContainerRequestFilter, ContainerResponseFilter {
    private static final String CHECKED = AccessFilter.class.getName();
    /** By it, the default tenant works in another cell than its own. */
    private static final String CELL_HEADER = "x-lockstep-cell";

    @Inject
    private AccessControl access;
    @Context
    private ResourceInfo route;

    @Override
    public void filter(ContainerRequestContext call) {
        Class<?> resource = route.getResourceClass();
        if (!RouteLevels.isRoute(resource)) {
            return;
        }
        // a token may expire while its request waits for a lock
        Object earlier = LockWait.isRetry() ? call.getProperty(CHECKED) : null;
        call.setProperty(CHECKED, true);
        try {
            AccessLevel level = RouteLevels.of(resource, route.getResourceMethod());
            AccessControl.Admitted admitted = earlier instanceof AccessControl.Admitted same ? same : access.check(call, level);
            call.setProperty(CHECKED, admitted);
            CurrentRequest.admit(admitted);
            cell(call, level, admitted.caller()).enter();
            if (admitted.onQueues().isRestricted()) {
                checkQueues(call.getUriInfo(), RouteLevels.queueOf(resource, route.getResourceMethod()), level, admitted.onQueues());
            }
            // the other routes that such a caller may use return no payloads, or those that it consumes
            if (level == AccessLevel.READ_ONLY && !admitted.mayReadPayloads()) {
                PayloadFilter.hidePayloads(call, admitted);
            }
        } catch (AccessRefusedException e) {
            call.abortWith(e.response());
        }
    }

    private static void checkQueues(UriInfo uri, QueueFrom.Source source, AccessLevel level, CallRights rights) {
        if (source == QueueFrom.Source.CODE) {
            return;
        }
        List<String> queues = source == QueueFrom.Source.PATH
            ? uri.getPathParameters(false).get(RouteLevels.QUEUE).stream().map(Names::ofSegment).toList()
            : source == QueueFrom.Source.QUERY ? uri.getQueryParameters().getOrDefault(RouteLevels.QUEUE, List.of()) : List.of();
        if (source == QueueFrom.Source.NOWHERE) {
            rights.requirePlainRole();
        } else if (queues.isEmpty()) {
            rights.requireFilter(Right.of(level), null);
        }
        queues.forEach(queue -> rights.requireFilter(Right.of(level), queue));
    }

    /** @throws Refusal if another than the default tenant names a cell, or if this server does not have it */
    private static Cell cell(ContainerRequestContext call, AccessLevel level, Caller caller) {
        // anybody may call public routes, and must not learn which cells exist
        String name = Cell.areSeveral() && level != AccessLevel.PUBLIC ? call.getHeaderString(CELL_HEADER) : null;
        if (name == null) {
            return Cell.of(caller.tenant());
        }
        caller.requireOperator();
        return Cell.named(name);
    }

    @Override
    public void filter(ContainerRequestContext call, ContainerResponseContext response) {
        if (!access.requiresTokens() || call.getProperty(CHECKED) != null) {
            return;
        }
        try {
            access.authenticate(call);
        } catch (AccessRefusedException e) {
            Response refused = e.response();
            response.getHeaders().remove(HttpHeaders.ALLOW);
            response.getHeaders().putAll(refused.getHeaders());
            response.setStatus(refused.getStatus());
            response.setEntity(refused.getEntity(), new Annotation[0], MediaType.APPLICATION_JSON_TYPE);
        }
    }
}
