package dev.lockstep.platform.security;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.RetryAfter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;

/** Thrown when a call may not reach its route. */
final class AccessRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    /** The reasons, with the texts of the contract (section G). */
    enum Reason {
        AUTHENTICATION_REQUIRED(401, "Authentication required"),
        BAD_TOKEN_HEADER(401, "Bad token header"),
        UNSUPPORTED_ALGORITHM(401, "Unsupported token algorithm"),
        UNKNOWN_KEY_ID(401, "Unknown key ID"),
        INVALID_SIGNATURE(401, "Invalid token signature"),
        EXPIRED(401, "Token has expired"),
        NOT_YET_VALID(401, "Token not yet valid"),
        ISSUED_IN_FUTURE(401, "Token issued in the future"),
        INVALID_ISSUER(401, "Invalid token issuer"),
        INVALID_AUDIENCE(401, "Invalid token audience"),
        INSUFFICIENT_PERMISSIONS(403, "Insufficient permissions"),
        INVALID_TENANT(400, "invalid x-queen-tenant header (must be a UUID)"),
        KEYS_UNAVAILABLE(503, "this node has not yet been able to fetch the keys for tokens from the identity provider");

        private final int status;
        private final String message;

        Reason(int status, String message) {
            this.status = status;
            this.message = message;
        }
    }

    private final Reason reason;

    AccessRefusedException(Reason reason) {
        super(reason.message, null, false, false);
        this.reason = reason;
    }

    Reason reason() {
        return reason;
    }

    /** The response: one field and no error code, unless the call should be repeated. */
    Response response() {
        if (reason == Reason.KEYS_UNAVAILABLE) {
            // the error code tells clients that nothing was written
            return Response.status(reason.status).type(MediaType.APPLICATION_JSON)
                .header(HttpHeaders.RETRY_AFTER, new RetryAfter(1, ErrorCode.RETRY))
                .entity(Map.of("error", reason.message, "code", ErrorCode.RETRY.wireName())).build();
        }
        Response.ResponseBuilder response = Response.status(reason.status).type(MediaType.APPLICATION_JSON)
            .entity(Map.of("error", reason.message));
        return reason.status == 401 ? response.header(HttpHeaders.WWW_AUTHENTICATE, "Bearer").build() : response.build();
    }
}
