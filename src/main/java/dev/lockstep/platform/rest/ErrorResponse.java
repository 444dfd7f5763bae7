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
    private static final String WHERE_THE_CONSOLE_IS = ". The console is at the root of Lockstep. A proxy must strip its prefix, unless that is"
        + " LOCKSTEP_CONTEXT_ROOT. In nginx, end both location and proxy_pass with a slash: location /lockstep/ { proxy_pass http://127.0.0.1:6632/; }";

    public static Response of(ErrorCode code, String message) {
        return response(code, new ErrorResponse(message, code.wireName(), null));
    }

    /** @param seeksConsole whether a person may have opened the path to see the console */
    static Response ofRoute(String path, boolean seeksConsole) {
        ErrorCode code = ErrorCode.NO_SUCH_ROUTE;
        String advice = seeksConsole ? WHERE_THE_CONSOLE_IS : "";
        return response(code, new ErrorResponse("no such route: " + path + advice, code.wireName(), path));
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
