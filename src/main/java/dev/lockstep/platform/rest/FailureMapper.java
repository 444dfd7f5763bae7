package dev.lockstep.platform.rest;

import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.contention.PostponedException;
import dev.lockstep.platform.database.DatabaseEncoding;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.DatabaseReason;
import dev.lockstep.platform.database.FullDisk;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.error.FaultLog;
import dev.lockstep.platform.error.Refusal;
import jakarta.ws.rs.NotAllowedException;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/**
 * Makes a JSON response of every exception that no route has handled. It says nothing about the inside of the server; that is in the log,
 * where the same kind of failure appears once a minute at most.
 */
@Provider
public class FailureMapper implements ExceptionMapper<Throwable> {
    private static final System.Logger LOG = System.getLogger(FailureMapper.class.getName());
    private static final FaultLog FAULTS = new FaultLog(LOG, "A request failed");
    private static final FailureLog DATABASE_FAILURES = new FailureLog(LOG, "A request failed in the database");

    @Context
    private UriInfo uri;
    @Context
    private HttpHeaders headers;

    @Override
    public Response toResponse(Throwable thrown) {
        if (thrown instanceof PostponedException) {
            LockWait.postpone();
            return Response.status(PostponedException.STATUS).build();
        }
        Throwable reason = thrown.getCause() instanceof Refusal || thrown.getCause() instanceof WebApplicationException ? thrown.getCause() : thrown;
        if (reason instanceof Refusal refusal) {
            return ErrorResponse.of(refusal.code(), refusal.getMessage());
        }
        if (reason instanceof NotFoundException) {
            String path = uri.getRequestUri().getRawPath();
            return ErrorResponse.ofRoute(path, !path.contains("/api/") && BrowserRules.isBrowser(headers.getHeaderString(HttpHeaders.USER_AGENT)));
        }
        if (reason instanceof WebApplicationException web && web.getResponse().getStatus() < 500) {
            return web.getResponse().hasEntity() ? web.getResponse() : ofServer(web);
        }
        return ofFailure(thrown, uri.getRequestUri().getRawPath());
    }

    /** The server itself refused a method or a parameter. */
    private static Response ofServer(WebApplicationException thrown) {
        Response response = thrown.getResponse();
        ErrorCode code = thrown instanceof NotAllowedException ? ErrorCode.METHOD_NOT_ALLOWED : ErrorCode.BAD_REQUEST;
        String message = response.getStatusInfo().getReasonPhrase();
        Response.ResponseBuilder json = Response.fromResponse(ErrorResponse.of(code, message)).status(response.getStatus());
        String allowed = response.getHeaderString(HttpHeaders.ALLOW);
        return allowed == null ? json.build() : json.header(HttpHeaders.ALLOW, allowed).build();
    }

    private static Response ofFailure(Throwable thrown, String path) {
        if (DatabaseEncoding.lacksCharacter(thrown)) {
            return ErrorResponse.of(ErrorCode.BAD_REQUEST, "the database cannot store a character of this call: its encoding is not UTF8");
        }
        DatabaseFailure failure = DatabaseFailure.of(thrown);
        if (failure == DatabaseFailure.NONE) {
            logFault(path, thrown);
        } else {
            FullDisk.note(thrown);
            DATABASE_FAILURES.add(DatabaseReason.appendedTo(failure + " (" + thrown + ")", thrown), null);
        }
        return ErrorResponse.of(failure.code(), failure.message());
    }

    static void logFault(String path, Throwable thrown) {
        FAULTS.add(path, DatabaseReason.sqlState(thrown).orElse(""), thrown);
    }
}
