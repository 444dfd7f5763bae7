package dev.lockstep.platform.rest;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.RetryAfter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** The body of an error, for all routes that have no form of their own (contract section 0.5). */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ErrorResponse(String error, String code, String path) {
    static final int RETRY_AFTER_SECONDS = 1;

    public static Response of(ErrorCode code, String message) {
        return response(code, new ErrorResponse(message, code.wireName(), null));
    }

    static Response ofRoute(String path) {
        ErrorCode code = ErrorCode.NO_SUCH_ROUTE;
        return response(code, new ErrorResponse("no such route: " + path, code.wireName(), path));
    }

    /** A response with the code's status, and with {@code Retry-After} if a repetition may succeed. */
    public static Response response(ErrorCode code, Object body) {
        Response.ResponseBuilder response = Response.status(code.status()).type(MediaType.APPLICATION_JSON).entity(body);
        if (code.retryable() && code.status() >= 400) {
            response.header(HttpHeaders.RETRY_AFTER, new RetryAfter(RETRY_AFTER_SECONDS, code));
        }
        return response.build();
    }
}
