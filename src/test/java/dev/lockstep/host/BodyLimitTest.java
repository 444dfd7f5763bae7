package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class BodyLimitTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "64m", "99999999999999999999"})
    void anInvalidSettingLeavesTheDefault(String setting) {
        assertEquals(67_108_864, BodyLimit.parse(setting));
    }

    @Test
    void aLimitMayExceedTwoGigabytes() {
        assertEquals(5_000_000_000L, BodyLimit.parse(" 5000000000 "));
    }
}
