package dev.lockstep.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.group.ConsumerGroup;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FastClaimTest {
    @Test
    void leavesAQueueWithAnUnknownOptionToTheGeneralClaim() {
        Map<String, Object> options = new LinkedHashMap<>(Map.of("leaseTime", 60L));
        options.put("someNewOption", 7L);
        options.put("another", null);
        assertEquals("q.some_new_option = '7' and q.another is null", FastClaimRepository.othersAtDefault(options));
    }

    @Test
    void knowsEveryOptionOfAGroup() {
        assertEquals(Set.of("key", "mode", "startAt", "conflation", "registeredAt", "messageFilter"),
            Arrays.stream(ConsumerGroup.class.getDeclaredFields()).map(Field::getName).collect(Collectors.toSet()),
            "the fast claim must leave groups with a new option to the general one");
    }
}
