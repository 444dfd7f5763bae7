package dev.lockstep.pop;

import dev.lockstep.claim.PopRequest;
import dev.lockstep.platform.cell.ServerWide;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Gives pops that may wait an HTTP method of their own, so that they have resource methods of their own. An asynchronous response costs a
 * change of threads, which pops that do not wait are spared. Clients do not see the method.
 */
@Provider
@PreMatching
@ServerWide
@ApplicationScoped
public class WaitingPopFilter implements ContainerRequestFilter, ContainerResponseFilter {
    /** No client can send this: it contains a space. */
    private static final String METHOD = "GET WAITING";
    private static final String POPS = "api/v1/pop/queue/";

    /** A GET whose response may come later. */
    @HttpMethod(METHOD)
    @Target(ElementType.METHOD)
    @Retention(RetentionPolicy.RUNTIME)
    @interface WaitingGet {
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (HttpMethod.GET.equals(request.getMethod()) && isPop(request.getUriInfo().getPath(false)) && waits(request)) {
            request.setMethod(METHOD);
        }
    }

    private static boolean isPop(String path) {
        int start = path.startsWith("/") ? 1 : 0;
        return path.startsWith(POPS, start) && !path.substring(Math.max(0, path.indexOf('/', start + POPS.length()))).equals("/ready");
    }

    private static boolean waits(ContainerRequestContext request) {
        return PopRequest.isTrue(request.getUriInfo().getQueryParameters().getFirst("wait"));
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        String allowed = response.getHeaderString(HttpHeaders.ALLOW);
        if (allowed != null && allowed.contains(METHOD)) {
            String seen = Arrays.stream(allowed.split(", ?")).filter(method -> !method.equals(METHOD)).collect(Collectors.joining(", "));
            response.getHeaders().putSingle(HttpHeaders.ALLOW, seen);
            if (allowed.equals(response.getEntity())) {
                response.setEntity(seen);
            }
        }
    }
}
