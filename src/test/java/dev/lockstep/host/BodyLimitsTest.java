package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class BodyLimitsTest {
    private static final long MIB = 1 << 20;
    private static final BodyLimits USUAL = BodyLimits.of("", "", 1024 * MIB);

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "64m", "99999999999999999999"})
    void anInvalidSettingLeavesTheDefault(String setting) {
        assertEquals(67_108_864, BodyLimits.of(setting, setting, 1024 * MIB).general().bytes());
        assertEquals(16 * MIB, BodyLimits.of(setting, setting, 1024 * MIB).json().bytes());
    }

    @Test
    void aLimitMayExceedTwoGigabytes() {
        assertEquals(5_000_000_000L, BodyLimits.of(" 5000000000 ", "", MIB).general().bytes());
    }

    @ParameterizedTest
    @CsvSource({"256, 10", "640, 10", "1024, 16", "4096, 64", "32768, 64"})
    void theLimitForJsonFollowsTheHeap(long heap, long limit) {
        assertEquals(limit * MIB, BodyLimits.of("", "", heap * MIB).json().bytes());
    }

    @ParameterizedTest
    @CsvSource({"67108864, '', 67108864, BODY", "2000, '', 2000, BODY", "'', 2000, 2000, JSON", "'', 30000000, 30000000, JSON",
        "'', 99000000, 67108864, BODY", "99000000, 2000, 2000, JSON", "2000, 3000, 2000, BODY"})
    void settingsWinOverTheHeap(String general, String json, long limit, String named) {
        assertEquals(new BodyLimits.Limit(limit, "LOCKSTEP_APPLICATION_MAX_" + named + "_BYTES"),
            BodyLimits.of(general, json, 1024 * MIB).json());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "application/json", "Application/JSON ; charset=UTF-8", "application/merge-patch+json", "text/json"})
    void jsonAndBodiesWithoutATypeGetTheLowerLimit(String type) {
        assertEquals(USUAL.json(), USUAL.ofType(type));
        assertEquals(USUAL.json(), USUAL.ofType(null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/octet-stream", "multipart/form-data; boundary=/json", "text/csv", "application/x-ndjson"})
    void uploadsKeepTheGeneralOne(String type) {
        assertEquals(USUAL.general(), USUAL.ofType(type));
    }
}
