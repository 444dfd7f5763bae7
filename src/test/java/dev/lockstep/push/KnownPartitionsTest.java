package dev.lockstep.push;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class KnownPartitionsTest {
    private static final Caller OTHER = new Caller(UUID.fromString("00000000-0000-0000-0000-000000000002"), null);

    private final KnownPartitions known = new KnownPartitions(3);

    @Test
    void holdsAPushIfItKnowsAllItsPartitions() {
        add(call(Caller.ANONYMOUS, "a", "b"));

        assertTrue(holds(call(Caller.ANONYMOUS, "b", "a")));
        assertFalse(holds(call(Caller.ANONYMOUS, "a", "c")));
    }

    @Test
    void keepsTenantsApart() {
        add(call(Caller.ANONYMOUS, "a"));

        assertFalse(holds(call(OTHER, "a")));
    }

    @Test
    void forgetsEverythingBeyondItsLimit() {
        add(call(Caller.ANONYMOUS, "a", "b", "c"));
        add(call(Caller.ANONYMOUS, "c"));
        assertTrue(holds(call(Caller.ANONYMOUS, "a", "b", "c")));

        add(call(Caller.ANONYMOUS, "d"));
        assertFalse(holds(call(Caller.ANONYMOUS, "a")));
    }

    private void add(PushCall call) {
        known.add(call.tenant(), call.messages());
    }

    private boolean holds(PushCall call) {
        return known.holdsAllOf(call.tenant(), call.messages());
    }

    private static PushCall call(Caller caller, String... partitions) {
        return PushCall.of(caller, null, Arrays.stream(partitions).map(name -> new Push("q", name, null, null, Json.checked("1"))).toList(),
            1000);
    }
}
