package dev.lockstep.message;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class FastAppendTest {
    @Test
    void leavesAQueueWithAnUnknownOptionToTheGeneralAppend() {
        assertTrue(FastAppendRepository.knows(List.of("leaseTime", "ordered")));
        for (String option : List.of("someNewOption", "encryptionEnabled", "limitKey", "maxBacklog")) {
            assertFalse(FastAppendRepository.knows(List.of("leaseTime", option)), option);
        }
    }
}
