package dev.lockstep.platform.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonValue.Reader;
import dev.lockstep.step.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Parses a request body in one pass, down to a given depth. Deeper values are checked and kept as text, so payloads never become trees.
 * Bodies must be valid UTF-8 and JSON, with at most {@value Json#MAX_DEPTH} levels.
 */
public final class JsonBody {
    private static final String EMPTY = "the body is empty";
    private static final String TOO_DEEP = "the body nests more than " + Json.MAX_DEPTH + " levels of arrays and objects";

    private JsonBody() {
    }

    /**
     * Parses a body that consists of one value.
     *
     * @param depth the levels of arrays and objects to parse now; deeper ones are parsed on access
     * @param descriptions the paths of strings that only describe something, such as {@code ack/error}; {@code *} stands for each element
     *     of an array. Half of a surrogate pair is replaced there instead of refused: JavaScript leaves one when it shortens a text
     * @throws Refusal with {@code onFailure} if the body is not JSON or contains invalid text
     * @throws LimitRefusal if the body has more elements than a call may have
     */
    public static JsonValue parse(byte[] body, int depth, ErrorCode onFailure, String... descriptions) {
        // the parser would fail on an empty array while it looks for a byte order mark
        String fault = body.length == 0 ? EMPTY : JsonText.fault(body);
        if (JsonText.LONE_SURROGATE.equals(fault) && descriptions.length > 0) {
            JsonValue copy = read(body.clone(), depth, onFailure);
            Stream.of(descriptions).forEach(path -> copy.replaceLoneSurrogates(List.of(path.split("/"))));
            if (JsonText.fault(copy.body()) == null) {
                return copy;
            }
        }
        if (fault != null) {
            throw new Refusal(onFailure, fault);
        }
        return read(body, depth, onFailure);
    }

    private static JsonValue read(byte[] body, int depth, ErrorCode onFailure) {
        try (JsonParser parser = JsonText.FACTORY.createParser(body)) {
            if (parser.nextToken() == null) {
                throw new Refusal(onFailure, EMPTY);
            }
            JsonValue value = new Reader(parser, body, 0, new int[1]).read(depth);
            if (parser.nextToken() != null) {
                throw new Refusal(onFailure, "the body contains more after its JSON value");
            }
            return value;
        } catch (StreamConstraintsException e) {
            // all other limits are off; the exception has no position
            throw new Refusal(onFailure, TOO_DEEP);
        } catch (JsonProcessingException e) {
            throw new Refusal(onFailure, "%s (line %d, column %d)"
                .formatted(SyntaxErrors.forClient(e.getOriginalMessage()), e.getLocation().getLineNr(), e.getLocation().getColumnNr()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
