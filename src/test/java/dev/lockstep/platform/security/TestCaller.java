package dev.lockstep.platform.security;

import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.Tokens;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Calls the server with the same headers every time.
 *
 * @param headers sent with every call
 */
record TestCaller(Http http, Map<String, String> headers) {
    static final String SECRET = Tokens.SECRET;

    /** Sends no token. */
    static TestCaller anonymous(Http http) {
        return new TestCaller(http, Map.of());
    }

    /** Sends a token that is signed with the shared secret. */
    static TestCaller with(Http http, Map<String, ?> claims) {
        return withToken(http, token(claims));
    }

    /** A token that is signed with the shared secret. */
    static String token(Map<String, ?> claims) {
        return Tokens.secret("HS256", SECRET).of(claims);
    }

    /** Sends the given token. */
    static TestCaller withToken(Http http, String token) {
        return new TestCaller(http, Map.of("Authorization", "Bearer " + token));
    }

    /** Also sends a tenant. */
    TestCaller of(UUID tenant) {
        return with(AccessControl.TENANT_HEADER, tenant.toString());
    }

    TestCaller with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new TestCaller(http, more);
    }

    Response get(String path) {
        return http.send("GET", path, null, headers);
    }

    Response post(String path, Object body) {
        return http.send("POST", path, body, headers);
    }

    Response delete(String path) {
        return http.send("DELETE", path, null, headers);
    }

    Response send(String method, String path, Object body) {
        return http.send(method, path, body, headers);
    }
}
