package dev.lockstep.platform.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RawTextTest {
    private final ObjectMapper json = new ObjectMapper();

    record Plain(int before, @JsonRawValue String data, int after) {
    }

    record Fast(int before, @JsonRawValue @JsonSerialize(using = RawText.class) String data, int after) {
    }

    @Test
    void writesWhatJacksonWouldAlsoWhereAPieceEnds() throws Exception {
        List<String> payloads = new ArrayList<>(Arrays.asList(null, "1.10", "{ \"a\" : [\"ü€\\u0000\"] }"));
        for (int length = RawText.PIECE - 5; length <= RawText.PIECE + 1; length++) {
            payloads.add('"' + "x".repeat(length) + '"');
            payloads.add('"' + "x".repeat(length) + "😀ü".repeat(RawText.PIECE / 2) + '"');
        }

        for (String payload : payloads) {
            Plain plain = new Plain(1, payload, 2);
            Fast fast = new Fast(1, payload, 2);
            assertArrayEquals(json.writeValueAsBytes(plain), json.writeValueAsBytes(fast));
            assertEquals(json.writeValueAsString(plain), json.writeValueAsString(fast));
            assertEquals(json.valueToTree(plain).toString(), json.valueToTree(fast).toString());
        }
    }
}
