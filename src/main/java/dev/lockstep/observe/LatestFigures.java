package dev.lockstep.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.lockstep.observe.StatisticsJob.Latest;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.PayloadFilter;
import dev.lockstep.schedule.StalledSchedule;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The latest figures for the routes that show them. Such a route reads no database, and computes a response once for all who ask while the
 * figures are the latest. A client that has seen them already gets 304 without a body.
 */
@Provider
@LatestFigures.FromFigures
@ApplicationScoped
public class LatestFigures implements ContainerRequestFilter, ContainerResponseFilter {
    private static final String TAG = LatestFigures.class.getName();
    private static final String RESPONSES = TAG + ".responses";
    /** A response may have a megabyte. */
    private static final int MAX_RESPONSES = 30;
    private static final long OLD_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Marks a resource whose responses change with the figures only. */
    @NameBinding
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface FromFigures {
    }

    /** What the routes have responded since the figures were captured, by tenant, role and address, as JSON text. */
    private record Responses(Instant capturedAt, Map<String, byte[]> bodies) {
    }

    private volatile Responses responses = new Responses(Instant.EPOCH, Map.of());
    @Inject
    private LockHolderRepository locks;
    @Inject
    private StatisticsJob statistics;
    @Inject
    private Settings settings;
    @Inject
    private CurrentCaller caller;

    /** @throws Refusal retry if the database has not answered since the start of the server */
    Figures get() {
        return latest().figures();
    }

    /** Whether the figures have been read since the start of the server. */
    boolean exist() {
        return statistics.latest() != null;
    }

    /** Returns the stalled schedules of all tenants. */
    List<StalledSchedule> stalledSchedules() {
        return exist() ? latest().stalled() : List.of();
    }

    /** Not one of the figures, which cannot be read while the pool is full. Only the default tenant learns of them. */
    List<LockHolderRepository.Holder> lockHolders() {
        return caller.get().tenant().equals(Caller.DEFAULT_TENANT) ? locks.holders() : List.of();
    }

    double oldestSnapshotSeconds() {
        return exist() ? latest().oldestSnapshotSeconds() : 0;
    }

    /** Whether the figures could not be read for a minute. */
    boolean isOld() {
        long interval = TimeUnit.SECONDS.toNanos(settings.number(Setting.METRICS_INTERVAL_S));
        return System.nanoTime() - latest().checkedAt() > Math.max(OLD_NANOS, 2 * interval);
    }

    private Latest latest() {
        Latest latest = statistics.latest();
        if (latest == null) {
            throw new Refusal(ErrorCode.RETRY, "the figures have not been read yet");
        }
        return latest;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (!exist()) {
            return;
        }
        EntityTag tag = tag(request);
        // taken before the resource reads the figures: a response may be newer than its tag, but never older
        request.setProperty(TAG, tag);
        Response.ResponseBuilder notModified = request.getRequest().evaluatePreconditions(tag);
        if (notModified != null) {
            request.abortWith(notModified.build());
            return;
        }
        if (isOld() || !lockHolders().isEmpty()) {
            // what is said about the server changes without the figures
            return;
        }
        Responses latest = responses();
        byte[] known = latest.bodies().get(address(request));
        if (known == null) {
            request.setProperty(RESPONSES, latest);
        } else {
            request.abortWith(Response.ok(known, MediaType.APPLICATION_JSON_TYPE).build());
        }
    }

    private Responses responses() {
        Instant capturedAt = get().capturedAt();
        if (!responses.capturedAt().equals(capturedAt)) {
            responses = new Responses(capturedAt, new ConcurrentHashMap<>());
        }
        return responses;
    }

    private String address(ContainerRequestContext request) {
        return caller.get().tenant() + " " + PayloadFilter.hides(request) + " " + request.getUriInfo().getRequestUri();
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getStatus() == Response.Status.OK.getStatusCode() && request.getProperty(TAG) != null) {
            response.getHeaders().putSingle(HttpHeaders.ETAG, request.getProperty(TAG));
            response.getHeaders().putSingle(HttpHeaders.CACHE_CONTROL, "private, no-cache");
            if (request.getProperty(RESPONSES) instanceof Responses latest && latest.bodies().size() < MAX_RESPONSES) {
                byte[] body = write(request, response.getEntity());
                latest.bodies().put(address(request), body);
                response.setEntity(body);
            }
        }
    }

    private static byte[] write(ContainerRequestContext request, Object entity) {
        try {
            return PayloadFilter.shown(request, entity);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Tenants and roles get different answers on the same path. */
    private EntityTag tag(ContainerRequestContext request) {
        return new EntityTag(Long.toHexString(get().capturedAt().toEpochMilli()) + "-"
            + Integer.toHexString(Objects.hash(caller.get().tenant(), PayloadFilter.hides(request), isOld(), lockHolders())));
    }
}
