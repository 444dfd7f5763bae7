package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.documents.ApiDocument.Operation;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The example of each operation at {@code /openapi}, about things that exist.
 *
 * @param names of the queues, namespaces and groups of the examples; all end with the suffix
 */
public record ExampleCalls(List<Call> calls, List<String> names, String suffix) {

    /** The body may be null. {@code takesQueue} says whether the query may name a queue. */
    public record Call(String operation, String verb, String path, String body, boolean takesQueue) {
    }

    /** Creates what the examples need, as an administrator. It leaves the recording of steps on. */
    public static ExampleCalls on(Http http) {
        ApiDocument document = ApiDocument.of(http);
        Scenario scenario = new Scenario(http);
        List<Call> calls = document.operations().values().stream().map(operation -> {
            JsonNode content = document.requestBody(operation);
            return new Call(operation.toString(), operation.verb(), path(document, operation, scenario),
                content.has("example") ? scenario.fill(Json.write(content.get("example"))) : null,
                document.parameters(operation).stream().anyMatch(one -> (one.get("in").asText() + one.get("name").asText())
                    .equals("queryqueue")));
        }).toList();
        return new ExampleCalls(calls, Stream.of("orders", "receipts", "reminders", "paid", "billing", "audit", "invoices")
            .map(scenario::fill).toList(),
            scenario.fill("orders").substring("orders".length()));
    }

    static String path(ApiDocument document, Operation operation, Scenario scenario) {
        String path = operation.path();
        StringBuilder query = new StringBuilder();
        for (JsonNode parameter : document.parameters(operation)) {
            String name = parameter.get("name").asText();
            String example = URLEncoder.encode(scenario.fill(parameter.path("example").asText()), StandardCharsets.UTF_8)
                .replace("+", "%20");
            if (parameter.get("in").asText().equals("path")) {
                assertFalse(example.isEmpty(), "no example of " + name);
                path = path.replace("{" + name + "}", example);
            } else if (parameter.get("in").asText().equals("query") && parameter.has("example")) {
                query.append(query.isEmpty() ? '?' : '&').append(name).append('=').append(example);
            }
        }
        return path + query;
    }
}
