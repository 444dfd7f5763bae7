package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The calls of a {@link LockstepClient} that read keys. */
@NullMarked
record RemoteKeys(RepeatableCalls calls) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    Optional<KeyResult.Entry> key(String namespace, String key) {
        return read(KeyOperation.get(namespace, key), NODES.objectNode().put("key", key)).found().stream().findFirst();
    }

    KeyResult.Read keys(KeyOperation.GetPrefix page) {
        return read(page, NODES.objectNode().put("prefix", page.prefix()).put("after", page.after()).put("limit", page.limit())
            .put("keysOnly", page.keysOnly()));
    }

    private KeyResult.Read read(KeyOperation operation, ObjectNode fields) {
        JsonNode body = NODES.arrayNode().add(fields.put("op", operation.type().wireName()).put("ns", operation.namespace()));
        return (KeyResult.Read) StepJson.key(operation, calls.post("/api/v1/kv", body).required("results").required(0));
    }
}
