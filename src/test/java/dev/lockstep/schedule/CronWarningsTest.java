package dev.lockstep.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronWarningsTest {
    @ParameterizedTest
    @CsvSource({"*/60 * * * *, 0", "*/61 * * * *, 1", "0 0 */25 * * *, 1", "0 9 1 * MON, 1", "0 9 1 * *, 0", "0 9 * * MON, 0",
        "0 0 12 ? * 2-6, 1", "@daily, 0"})
    void warnsOfWhatOtherSchedulersReadOtherwise(String cron, int warnings) {
        assertEquals(warnings, CronWarnings.of(cron).size());
    }
}
