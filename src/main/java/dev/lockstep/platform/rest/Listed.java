package dev.lockstep.platform.rest;

import jakarta.ws.rs.core.Response;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The start of a list.
 *
 * @param truncated whether more rows follow
 * @param <T> a row
 */
@NullMarked
public record Listed<T>(List<T> rows, boolean truncated) {
    /** Keeps so many rows. Whoever reads them must ask for one more. */
    public static <T> Listed<T> of(List<T> found, long limit) {
        return found.size() > limit ? new Listed<>(found.subList(0, (int) limit), true) : new Listed<>(found, false);
    }

    /** For a body that has no place for a field, such as a bare array: a header says whether it is cut. */
    public Response responseWith(Object body) {
        return Response.ok(body).header("x-lockstep-truncated", truncated).build();
    }
}
