package dev.lockstep.browse;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.browse.MessageBrowseRepository.Filter;
import dev.lockstep.browse.MessageStatus.Progress;
import dev.lockstep.browse.MessageViews.Readers;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageBrowseTest {
    @ParameterizedTest
    @CsvSource({
        // groups, consumed, queueMode, queueModeConsumed, leased, status
        "0, 0, false, false, false, pending",
        "2, 1, false, false, false, pending",
        "2, 2, false, false, false, completed",
        "2, 1, false, false, true, processing",
        "2, 2, true, false, false, pending",
        "2, 2, true, false, true, processing",
        "2, 2, true, true, false, completed",
        "0, 0, true, true, false, completed",
        "0, 0, true, false, false, pending",
        "0, 0, true, false, true, processing"})
    void showsTheStatusOfTheSlowestGroup(int groups, int consumed, boolean queueMode, boolean queueModeConsumed, boolean leased,
                                         String status) {
        assertEquals(status, new Progress(false, groups, consumed, queueMode, queueModeConsumed, leased, leased).status().wireName());
    }

    @Test
    void showsADeadLetterOfAnyGroup() {
        Progress dead = new Progress(true, 1, 1, true, true, false, false);
        assertEquals(MessageStatus.DEAD_LETTER, dead.status());
        assertEquals(MessageStatus.DEAD_LETTER, dead.queueStatus());
    }

    @Test
    void showsTheStatusForQueueModeAlone() {
        assertEquals(MessageStatus.COMPLETED, new Progress(false, 1, 0, true, true, true, false).queueStatus());
        assertEquals(MessageStatus.PENDING, new Progress(false, 1, 0, true, false, true, false).queueStatus());
        assertEquals(MessageStatus.PROCESSING, new Progress(false, 1, 1, true, false, true, true).queueStatus());
        assertNull(new Progress(false, 1, 1, false, false, false, false).queueStatus());
    }

    @ParameterizedTest
    @CsvSource({"false, 0, none", "true, 0, queue", "false, 2, bus", "true, 1, hybrid"})
    void saysWhoReads(boolean queueMode, int groups, String type) {
        assertEquals(new Readers(queueMode, groups, type), Readers.of(queueMode, groups));
    }

    @ParameterizedTest
    @EnumSource(MessageStatus.class)
    void filtersByTheNameOfAStatus(MessageStatus status) {
        assertEquals(status, Filter.of(null, null, null, null, status.wireName(), null, null).status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"done", "PENDING", "pending "})
    void refusesAnUnknownStatus(String status) {
        Refusal refusal = assertThrows(Refusal.class, () -> Filter.of(null, null, null, null, status, null, null));
        assertEquals(ErrorCode.BAD_REQUEST, refusal.code());
        assertEquals("status must be one of pending, processing, completed, dead_letter", refusal.getMessage());
    }

    @Test
    void addsConditionsOnlyForGivenFilters() {
        assertEquals("", Filter.of("", null, "", "", "", "", "").conditions().sql());
        Conditions conditions = Filter.of("orders", null, "shop", null, null, null, null).conditions();
        assertEquals(" and q.name = ? and q.namespace = ?", conditions.sql());
        assertArrayEquals(new Object[] {1, "orders", "shop", 9L}, conditions.between(List.of(1), 9L));
    }
}
