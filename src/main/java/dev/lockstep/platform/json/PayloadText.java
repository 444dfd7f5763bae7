package dev.lockstep.platform.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Any bytes as JSON text. The payload of a timer need not be JSON, and a node without its key appends it unseen. */
@NullMarked
public final class PayloadText {
    private static final ObjectMapper JSON = new ObjectMapper();

    @SuppressWarnings({"ArrayRecordComponent", "UnusedVariable"}) // only written, by Jackson
    private record Raw(@JsonProperty("_raw_b64") byte[] bytes) {
    }

    private PayloadText() {
    }

    /** JSON as it is, other text as a string, and the rest in base64. */
    public static String of(byte[] payload) {
        return json(payload).or(() -> text(payload).map(JsonText::quoted)).orElseGet(() -> raw(payload));
    }

    /** JSON as it is, and the rest in base64. */
    public static String jsonOrRaw(byte[] payload) {
        return json(payload).orElseGet(() -> raw(payload));
    }

    private static Optional<String> json(byte[] payload) {
        try {
            return Optional.of(JsonBody.parse(payload, 0, ErrorCode.BAD_REQUEST).text());
        } catch (Refusal noJson) {
            return Optional.empty();
        }
    }

    private static Optional<String> text(byte[] payload) {
        try {
            return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(payload)).toString());
        } catch (CharacterCodingException notUtf8) {
            return Optional.empty();
        }
    }

    private static String raw(byte[] payload) {
        try {
            return JSON.writeValueAsString(new Raw(payload));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
