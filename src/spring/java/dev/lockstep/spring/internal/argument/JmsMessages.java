package dev.lockstep.spring.internal.argument;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.internal.JmsQueues;
import dev.lockstep.internal.TypedJson;
import dev.lockstep.step.Json;
import dev.lockstep.worker.spi.Message;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads what a sender has put into a message through Jakarta Messaging. docs/jms.md describes how that is stored. */
@NullMarked
final class JmsMessages {
    private JmsMessages() {
    }

    /** The text of a property that is no header, because of its name or its type. */
    static Optional<String> property(Message message, String name) {
        return Optional.ofNullable(message.headers().get(TypedJson.PROPERTIES)).flatMap(JmsMessages::parse).map(all -> all.get(name))
            .map(TypedJson::value).map(String::valueOf);
    }

    /** The text of a {@code TextMessage}, or of a {@code BytesMessage} in UTF-8. */
    static Optional<String> text(Message message) {
        if (!message.headers().containsKey(JmsQueues.ID_HEADER)) {
            return Optional.empty();
        }
        Optional<String> string = parse(message.payload()).filter(JsonNode::isTextual).map(JsonNode::textValue);
        return switch (message.headers().getOrDefault("jms-body", "text")) {
            case "text" -> string.or(() -> Optional.of(message.payload()));
            case "bytes" -> string.flatMap(JmsMessages::decode);
            default -> Optional.empty();
        };
    }

    static boolean isJson(String text) {
        return parse(text).isPresent();
    }

    private static Optional<JsonNode> parse(String json) {
        try {
            return Optional.of(new Json(json).tree());
        } catch (IllegalArgumentException noJson) {
            return Optional.empty();
        }
    }

    /** Empty for bytes that are no UTF-8, which would be read with other characters. */
    private static Optional<String> decode(String base64) {
        try {
            return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(Base64.getDecoder().decode(base64))).toString());
        } catch (IllegalArgumentException | CharacterCodingException unreadable) {
            return Optional.empty();
        }
    }
}
