package dev.lockstep.model;

import com.fasterxml.jackson.databind.JsonNode;

/** A message as a consumer got it. */
record Got(String partition, long offset, String id, int number, int attempt) {
    static Got of(JsonNode message) {
        return new Got(message.path("partition").asText(), message.path("offset").asLong(), message.path("transactionId").asText(),
            message.at("/data/number").asInt(), message.path("deliveryAttempt").asInt());
    }

    @Override
    public String toString() {
        return partition + "/" + id + "@" + offset;
    }
}
