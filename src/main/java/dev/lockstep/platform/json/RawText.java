package dev.lockstep.platform.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/**
 * Writes JSON text as {@code @JsonRawValue} does, but lets the JDK encode it: Jackson does that character by character, and sends 8 kB
 * at a time. The field still needs that annotation, because the code that hides payloads looks for it.
 */
@NullMarked
public final class RawText extends JsonSerializer<String> {
    /**
     * The number of characters that are encoded at a time. A payload is not copied as a whole, because the call has no memory reserved for
     * that.
     */
    static final int PIECE = 1 << 17;

    @Override
    public void serialize(String json, JsonGenerator out, SerializerProvider provider) throws IOException {
        if (!(out.getOutputTarget() instanceof OutputStream)) {
            out.writeRawValue(json);
            return;
        }
        // writes the colon or the comma before the value
        out.writeRawValue("");
        int start = 0;
        while (start < json.length()) {
            int end = Math.min(json.length(), start + PIECE);
            end += end < json.length() && Character.isLowSurrogate(json.charAt(end)) ? 1 : 0;
            out.writeRaw(new Encoded(json.substring(start, end)));
            start = end;
        }
    }

    private static final class Encoded extends SerializedString {
        private static final long serialVersionUID = 1;

        Encoded(String text) {
            super(text);
            _unquotedUTF8Ref = text.getBytes(StandardCharsets.UTF_8);
        }
    }
}
