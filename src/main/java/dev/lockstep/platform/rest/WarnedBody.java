package dev.lockstep.platform.rest;

import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonText;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Adds warnings to a JSON response while it is written, so that payloads are neither copied nor changed. {@code warnings} goes into the
 * outermost object, or into the first one of an array. The results are the objects of the first array.
 */
@NullMarked
final class WarnedBody extends FilterOutputStream {
    private final Warnings warnings;
    private int depth;
    /** The depth of the object that gets the sentences; 0 before it, -1 behind it. */
    private int outerDepth;
    /** The depth inside a result; 0 before the results, -1 behind them. */
    private int resultDepth;
    private int result;
    private boolean inString;
    private boolean escaped;
    private boolean hasField;

    WarnedBody(OutputStream out, Warnings warnings) {
        super(out);
        this.warnings = warnings;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int written = offset;
        for (int i = offset; i < offset + length; i++) {
            if (inString) {
                inString = escaped || bytes[i] != '"';
                escaped = !escaped && bytes[i] == '\\';
            } else if (bytes[i] == '}' && (depth == outerDepth || depth == resultDepth)) {
                out.write(bytes, written, i - written);
                written = i;
                addFields();
                follow(bytes[i]);
            } else {
                follow(bytes[i]);
            }
        }
        out.write(bytes, written, offset + length - written);
    }

    private void follow(byte b) {
        inString = b == '"';
        hasField = b != '{';
        if (b == '{' || b == '[') {
            depth++;
            outerDepth = outerDepth == 0 && b == '{' ? depth : outerDepth;
            resultDepth = resultDepth == 0 && b == '[' ? depth + 1 : resultDepth;
        } else if (b == '}' || b == ']') {
            resultDepth = depth + 1 == resultDepth ? -1 : resultDepth;
            depth--;
        }
    }

    private void addFields() throws IOException {
        String ofResult = depth == resultDepth ? warnings.ofResult(result++) : null;
        if (ofResult != null) {
            addField("warning", JsonText.quoted(ofResult));
        }
        if (depth == outerDepth) {
            outerDepth = -1;
            if (!warnings.sentences().isEmpty()) {
                addField("warnings", warnings.sentences().stream().map(JsonText::quoted).collect(Collectors.joining(",", "[", "]")));
            }
        }
    }

    private void addField(String name, String json) throws IOException {
        out.write(((hasField ? "," : "") + '"' + name + "\":" + json).getBytes(StandardCharsets.UTF_8));
        hasField = true;
    }
}
