package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.client.internal.consumer.ConsumerCalls;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Renews leases and gives them back, for consumers and for Jakarta Messaging. */
@NullMarked
record LeaseCalls(Server server) {
    /** Sends a call, as patiently as its caller needs. */
    interface Server {
        JsonNode post(String path, JsonNode body);
    }

    ConsumerCalls.Renewal extend(String leaseId, int seconds, boolean listsHeld) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("seconds", seconds);
        JsonNode response =
            server.post("/api/v1/lease/" + Calls.encoded(leaseId) + "/extend", listsHeld ? body.put("listHeld", true) : body);
        if (!response.required("success").asBoolean()) {
            return new ConsumerCalls.Ended();
        }
        return new ConsumerCalls.Renewed(Optional.ofNullable(response.get("held"))
            .map(all -> StepJson.stream(all).map(LeaseCalls::held).collect(Collectors.toSet())));
    }

    private static ConsumerCalls.Held held(JsonNode one) {
        return new ConsumerCalls.Held(one.path("partitionId").asLong(),
            one.hasNonNull("offset") ? OptionalLong.of(one.get("offset").asLong()) : OptionalLong.empty());
    }

    void release(String group, String leaseId, OptionalLong partitionId, List<Long> offsets) {
        ObjectNode body = ofLease(group, leaseId).putPOJO("offsets", offsets);
        partitionId.ifPresent(id -> body.put("partitionId", Long.toString(id)));
        server.post("/api/v1/pull/release", body);
    }

    void shorten(String group, String leaseId, long partitionId, long lastOffset) {
        server.post("/api/v1/pull/shorten",
            ofLease(group, leaseId).put("partitionId", Long.toString(partitionId)).put("lastOffset", lastOffset));
    }

    private static ObjectNode ofLease(String group, String leaseId) {
        return JsonNodeFactory.instance.objectNode().put("consumerGroup", group).put("leaseId", leaseId);
    }
}
