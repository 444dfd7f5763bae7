package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The calls of a {@link LockstepClient} about dead letters and delayed messages. */
@NullMarked
record RemoteMessages(RepeatableCalls calls) {
    List<FailedMessage> deadLetters(String queue, int limit, int offset) {
        JsonNode page = calls.get("/api/v1/dlq?queue=" + Calls.encoded(queue) + "&limit=" + limit + "&offset=" + offset);
        return StepJson.stream(page.required("messages")).map(FailedMessage::of).toList();
    }

    void replay(UUID deadLetter) {
        change("replay", deadLetter, JsonNodeFactory.instance.objectNode().put("onlyFailedGroup", true));
    }

    void deleteDeadLetter(UUID deadLetter) {
        change("delete", deadLetter, JsonNodeFactory.instance.objectNode());
    }

    RemoteSearches searches() {
        return new RemoteSearches(calls);
    }

    DelayedMessages delayed(String queue, int limit, @Nullable String after) {
        return DelayedMessages.of(
            calls.get(delayedPath(queue) + "?limit=" + limit + (after == null ? "" : "&after=" + Calls.encoded(after))));
    }

    boolean runDelayed(String queue, UUID messageId) {
        return calls.once("POST", delayedPath(queue) + "/" + messageId + "/run", "", Duration.ZERO).required("found").asBoolean();
    }

    boolean cancelDelayed(String queue, UUID messageId) {
        return calls.once("DELETE", delayedPath(queue) + "/" + messageId, "", Duration.ZERO).required("found").asBoolean();
    }

    private static String delayedPath(String queue) {
        return "/api/v1/resources/queues/" + Calls.encoded(queue) + "/delayed";
    }

    private void change(String action, UUID deadLetter, ObjectNode body) {
        body.putArray("ids").add(deadLetter.toString());
        JsonNode failure = calls.post("/api/v1/dlq/" + action, body).at("/failures/0/error");
        if (failure.isTextual()) {
            throw new CallFailedException(200, "conflict", failure.textValue(), null);
        }
    }
}
