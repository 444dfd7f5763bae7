package dev.lockstep.pop;

import dev.lockstep.platform.metrics.CallNames;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import org.jspecify.annotations.NullMarked;

/** A pop is a GET that takes messages. A cache that repeated its response would deliver them twice, or hide new ones. */
@NullMarked
@Provider
public class UncachedPops implements ContainerResponseFilter {
    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (CallNames.of(request).startsWith("pop")) {
            response.getHeaders().putSingle(HttpHeaders.CACHE_CONTROL, "no-store");
        }
    }
}
