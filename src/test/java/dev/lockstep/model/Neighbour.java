package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.Tokens;
import java.util.List;
import java.util.Map;

/** Another service, which has every right on its own queues. It tries each call of a history first, and the model must notice nothing. */
final class Neighbour {
    private static final Http HTTP = withRole("admin:neighbour*");

    private Neighbour() {}

    static Http withRole(String role) {
        return Http.ofTestServer().withToken(Tokens.secret("HS256", Tokens.SECRET).of(Map.of("roles", List.of(role))));
    }

    static void attempt(String method, String path, Object body) {
        Response response = HTTP.send(method, path, body, Map.of());
        require(response.status() == 403 || findsNothing(path, response), "the neighbour's %s %s gets %d %s", method, path,
            response.status(), response.text());
    }

    /** Ended leases and unknown ids are answered as for everybody. */
    private static boolean findsNothing(String path, Response response) {
        return path.endsWith("/extend") ? !response.json().get("success").asBoolean() : path.contains("/dlq/") && response.status() == 404;
    }
}
